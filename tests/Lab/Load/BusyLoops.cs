using System.Diagnostics;
using System.Globalization;

namespace Microkernel.EndToEnd.Load;

/// <summary>
/// Processes that do nothing but use the processors. They end with this object, and with this process.
/// </summary>
public sealed class BusyLoops : IDisposable
{
    // The shell ends its group when its standard input does: that is when its parent is gone.
    private const string Script = """
        for _ in $(seq "$1"); do while :; do :; done & done
        read -r _
        kill -KILL 0
        """;

    private readonly Process _shell;

    /// <summary>Starts them.</summary>
    /// <param name="count">How many; each is one more that always wants to run.</param>
    public BusyLoops(int count)
    {
        string[] line = ["sh", "-c", Script, "busy", count.ToString(CultureInfo.InvariantCulture)];
        _shell = Process.Start(new ProcessStartInfo("setsid", ["--wait", .. line]) { RedirectStandardInput = true })
            ?? throw new InvalidOperationException("The busy loops did not start.");
    }

    /// <summary>Returns how many make each core of this machine wanted so many times over.</summary>
    public static int PerCore(int count) => count * Environment.ProcessorCount;

    /// <inheritdoc/>
    public void Dispose()
    {
        _shell.StandardInput.Close();
        _shell.WaitForExit();
        _shell.Dispose();
    }
}
