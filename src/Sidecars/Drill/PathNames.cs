using System.Text.RegularExpressions;

namespace Microkernel.Drill;

/// <summary>What the name of a path says about it, by the conventions of Linux. Pure.</summary>
internal static partial class PathNames
{
    public static bool IsBelow(string path, string folder) =>
        $"{path}/".StartsWith(folder.TrimEnd('/') + "/", StringComparison.Ordinal);

    public static string Parent(string path) => Path.GetDirectoryName(path) ?? "/";

    public static bool IsOfKernel(string path) => Kernel().IsMatch(path);

    /// <summary>Whether it is gone after a boot, so that something creates it again.</summary>
    public static bool IsVolatile(string path) => Volatile().IsMatch(path);

    /// <summary>Whether it is a log, PID file, lock or the like.</summary>
    public static bool IsOutput(string path) => IsVolatile(path) || Output().IsMatch(path);

    /// <summary>Whether it is a directory that all programs of the host share.</summary>
    public static bool IsCommon(string path) => Common().IsMatch(path);

    /// <summary>Whether its content describes the host, and so differs from that of other hosts.</summary>
    public static bool IsOfHost(string path) => OfHost().IsMatch(path);

    /// <summary>Whether an editor, a package manager or a person has left it behind.</summary>
    public static bool IsLeftOver(string path) => LeftOver().IsMatch(path);

    public static bool IsConfiguration(string path) => Configuration().IsMatch(path) && !IsOfHost(path);

    public static bool IsScript(string path) =>
        Path.GetExtension(path) is ".py" or ".sh" or ".pl" or ".rb" or ".lua";

    [GeneratedRegex(@"^/(proc|sys|dev/(pts|fd|std\w+|tty|console|log))(/|$)|^/memfd:|^/SYSV|^/\[")]
    private static partial Regex Kernel();

    [GeneratedRegex("^/((var/)?(run|tmp|lock)|dev/shm)(/|$)")]
    private static partial Regex Volatile();

    [GeneratedRegex(@"^/var/(log|cache|spool)/|[./_](logs?|pid|lock|lck|sock|socket|tmp|out)([.-]\d+)?(\.gz)?$")]
    private static partial Regex Output();

    [GeneratedRegex(
        @"^(/usr(/local)?)?(/(s?bin|lib\w*(/[\w-]+-gnu)?|share|etc))?/?$|^/(var(/(?!www)\w+)?|home|root|opt|srv|mnt|dev|boot)/?$|^/etc/(ssl|pki|default|init\.d|systemd)(/certs|/private)?/?$")]
    private static partial Regex Common();

    [GeneratedRegex(
        @"^/etc/(hostname|hosts|passwd|group|g?shadow|machine-id|resolv\.conf|[fm]s?tab|localtime|timezone|mailname|\w+[-_](release|version)|ssh/ssh_host_.*|ssl/certs/ca-.*)$")]
    private static partial Regex OfHost();

    [GeneratedRegex(
        @"(~|\.(bak|old|orig|save|swp|md|disabled|dpkg-\w+|rpm\w+)|/(\.[^/]*|README[^/]*|__pycache__|lost\+found))$")]
    private static partial Regex LeftOver();

    [GeneratedRegex(@"^/etc/|\.(conf|cfg|cnf|cf|ini|ya?ml|toml|env|properties|pem|crt|key)$|(config|settings)\.\w+$")]
    private static partial Regex Configuration();
}
