using System.Diagnostics;

namespace Microkernel.Store.Tests.External;

/// <summary>Starts programs whose output nobody reads.</summary>
internal static class Programs
{
    public static Process Start(params string[] command)
    {
        var process = Process.Start(
            new ProcessStartInfo(command[0], command[1..]) { RedirectStandardError = true, RedirectStandardOutput = true })!;
        process.OutputDataReceived += (_, _) => { };
        process.ErrorDataReceived += (_, _) => { };
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        return process;
    }

    /// <summary>Runs a program to its end, which must be a good one.</summary>
    public static async Task RunAsync(string program, params string[] arguments) =>
        (await Subprocess.RunAsync(program, arguments)).Succeeded();
}
