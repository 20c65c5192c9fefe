using System.Runtime.InteropServices;

namespace Microkernel.Linux;

/// <summary>Replaces the program of this process: same process id, arguments and environment (execve(2)).</summary>
/// <remarks>
/// Its supervisor, such as systemd or a container runtime, sees the same process continue. All files that the platform
/// opens are close-on-exec. When the new program then fails, it is started again as after any other end.
/// </remarks>
public static unsafe partial class ProgramReplacement
{
    /// <summary>Exit code when the program could not be replaced (sysexits.h, EX_TEMPFAIL).</summary>
    public const int FailedExitCode = 75;

    private const int CloneFileSystem = 0x200;

    /// <summary>
    /// Path of the program that runs; where a package has replaced it, that of the new file. For a packaged driver or
    /// sidecar it is the path of its link, whose name tells the file that they share what to run.
    /// </summary>
    public static string OwnPath { get; } = OwnProgram.Find();

    /// <summary>Does not return when it succeeds.</summary>
    /// <returns>The system's reason why it failed.</returns>
    public static string Execute(string program, IReadOnlyList<string> arguments)
    {
        var all = (string?[])[program, .. arguments, null];
        var pointers = stackalloc byte*[all.Length];
        for (var i = 0; i < all.Length; i++)
        {
            pointers[i] = (byte*)Marshal.StringToCoTaskMemUTF8(all[i]);
        }

        // While a thread that shares its working directory is in execve(2), the others cannot start threads, which the
        // runtime answers with a crash.
        _ = Unshare(CloneFileSystem);
        _ = Replace(program, pointers);
        return Marshal.GetLastPInvokeErrorMessage();
    }

    [LibraryImport("libc", EntryPoint = "execv", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Replace(string path, byte** arguments);

    [LibraryImport("libc", EntryPoint = "unshare")]
    private static partial int Unshare(int flags);
}
