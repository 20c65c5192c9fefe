using Microkernel.Cli.Bootstrap;
using Microkernel.Cli.Connection;

namespace Microkernel.Cli.Failures;

/// <summary>Tells a host that was never set up from one whose core is not running.</summary>
internal static class NoCluster
{
    private const string Log = "/var/lib/microkernel/raft";

    public static CommandFailure Failure => new(
        ExitCodes.Unreachable, "This host is not part of a cluster yet.",
        "Run 'mkctl init NAME' to create one, or 'mkctl join TOKEN' to join one. For a cluster on other hosts, use "
        + "--server HOST:PORT or MKCTL_CONTEXT.");

    /// <summary>Returns whether the host has no trace of a core: no settings, no log and no socket.</summary>
    /// <param name="root">The host's root directory.</param>
    public static bool IsOn(string root) =>
        new[] { NodeSetup.DefaultFile, Log, ServerAddress.Default.EndPoint.ToString() }
            .All(path => IsAbsent(Path.Join(root, path)));

    /// <summary>File.Exists would also say no where the user may not look.</summary>
    private static bool IsAbsent(string path)
    {
        try
        {
            File.GetAttributes(path);
            return false;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return e is FileNotFoundException or DirectoryNotFoundException;
        }
    }
}
