using System.Runtime.InteropServices;

namespace Microkernel.Linux;

/// <summary>
/// A number that a program hands down to all its descendants, even those that clear their environment and leave its
/// session. It is kept in the soft RLIMIT_LOCKS, which Linux inherits and has not enforced since 2.4 (getrlimit(2)).
/// </summary>
public static partial class ProcessTag
{
    private const int ResourceLocks = 10;

    /// <summary>Tells a tag from a limit that somebody has set.</summary>
    private const ulong Base = 1UL << 40;

    /// <summary>Returns the tag in the text of /proc/PID/limits; null if there is none.</summary>
    public static uint? Parse(string limits) => limits.Split('\n')
        .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        .FirstOrDefault(words => words is ["Max", "file", "locks", ..]) is [_, _, _, var soft, ..]
        && ulong.TryParse(soft, out var limit) && limit is >= Base and <= Base + uint.MaxValue
            ? (uint)(limit - Base)
            : null;

    /// <summary>Limits belong to the whole process, so the caller must start one child at a time.</summary>
    internal static int Spawn(uint? tag, Func<int> spawn)
    {
        if (tag is null || GetLimit(ResourceLocks, out var own) != 0)
        {
            return spawn();
        }

        _ = SetLimit(ResourceLocks, own with { Soft = Base + tag.Value });
        try
        {
            return spawn();
        }
        finally
        {
            _ = SetLimit(ResourceLocks, own);
        }
    }

    [LibraryImport("libc", EntryPoint = "getrlimit")]
    private static partial int GetLimit(int resource, out Limit limit);

    [LibraryImport("libc", EntryPoint = "setrlimit")]
    private static partial int SetLimit(int resource, in Limit limit);

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Limit(ulong Soft, ulong Hard);
}
