using System.Diagnostics;
using System.Text;

namespace Microkernel.Cli.Tests.Completion;

/// <summary>A shell on a terminal, at which somebody types.</summary>
internal sealed class Shell : IAsyncDisposable
{
    private readonly Process _process;
    private readonly StringBuilder _screen = new();
    private readonly Task _reading;

    private Shell(Process process)
    {
        _process = process;
        _reading = ReadAsync();
    }

    /// <summary>Starts a shell by a command line, on a terminal of its own (script(1)).</summary>
    public static Shell Start(string line)
    {
        var start = new ProcessStartInfo("script", ["--quiet", "--flush", "--command", line, "/dev/null"])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment["PATH"] = $"{AppContext.BaseDirectory}:{Environment.GetEnvironmentVariable("PATH")}";
        start.Environment["TERM"] = "xterm";
        return new Shell(Subprocess.Start(start));
    }

    /// <summary>Types keys and waits until the screen has shown a text since.</summary>
    public async Task TypeAsync(string keys, string expected)
    {
        int begun;
        lock (_screen)
        {
            begun = _screen.Length;
        }

        await _process.StandardInput.WriteAsync(keys);
        await _process.StandardInput.FlushAsync(TestContext.Current.CancellationToken);
        await Eventually.TrueAsync(
            () => Shown().Contains(expected, StringComparison.Ordinal),
            () => $"after '{keys}': expected '{expected}' on the screen, which shows: {Shown()}");

        string Shown()
        {
            lock (_screen)
            {
                return _screen.ToString(begun, _screen.Length - begun);
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        _process.Kill(entireProcessTree: true);
        await _reading;
        _process.Dispose();
    }

    private async Task ReadAsync()
    {
        var buffer = new char[4096];
        while (await _process.StandardOutput.ReadAsync(buffer) is > 0 and var count)
        {
            lock (_screen)
            {
                _screen.Append(buffer, 0, count);
            }
        }
    }
}
