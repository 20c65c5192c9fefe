namespace Microkernel.Drivers.Heartbeat.Tests.EndToEnd;

/// <summary>Runs tools of the system.</summary>
internal static class Command
{
    /// <summary>Runs a tool; a code other than 0 fails the test with what the tool said.</summary>
    public static async Task RunAsync(string file, params string[] arguments)
    {
        var (code, output) = await TryAsync(file, arguments);
        Assert.True(code == 0, $"{file} {string.Join(' ', arguments)} ended with {code}: {output}");
    }

    /// <summary>Runs a tool and returns its code and output; -1 when it cannot be started.</summary>
    public static async Task<(int Code, string Output)> TryAsync(string file, params string[] arguments)
    {
        try
        {
            var ended = await Subprocess.RunAsync(file, arguments);
            return (ended.ExitCode, ended.Output + ended.Error);
        }
        catch (System.ComponentModel.Win32Exception exception)
        {
            return (-1, exception.Message);
        }
    }
}
