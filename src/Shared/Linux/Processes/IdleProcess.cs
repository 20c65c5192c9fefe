using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Microkernel.Linux;

/// <summary>
/// Replaces this program with a shell that waits, and then runs the program again. The process stays the same, so
/// systemd, a container's runtime and the core see no end.
/// </summary>
public static class IdleProcess
{
    private const string Shell = "/bin/sh";

    /// <summary>The first process of a container ignores the signals that it has no trap for.</summary>
    private const string Script = "trap 'exit 0' TERM INT; read -r _; exec \"$@\" </dev/null";

    /// <summary>Whether the host has what it takes.</summary>
    public static bool IsPossible => File.Exists(Shell);

    /// <summary>Does not return when it succeeds.</summary>
    /// <param name="line">A blocking socket; its end starts the program again.</param>
    /// <param name="moreArguments">For the program, after those that it has now.</param>
    /// <returns>The system's reason why it failed.</returns>
    public static string Wait(Socket line, IEnumerable<string> moreArguments)
    {
        ArgumentNullException.ThrowIfNull(line);
        // As the kernel has them: .NET leaves out those of its own host.
        var arguments = File.ReadAllText("/proc/self/cmdline").Split('\0')[1..^1];
        SystemdNotice.Idle();
        return SystemCalls.Duplicate(line.SafeHandle, target: 0) < 0
            ? Marshal.GetLastPInvokeErrorMessage()
            : ProgramReplacement.Execute(
                Shell, ["-c", Script, "idle", ProgramReplacement.OwnPath, .. arguments, .. moreArguments]);
    }
}
