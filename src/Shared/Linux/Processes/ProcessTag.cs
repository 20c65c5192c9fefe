namespace Microkernel.Linux;

/// <summary>
/// A number that a program hands down to all its descendants, even those that clear their environment and leave its
/// session. It is kept in the soft RLIMIT_LOCKS, which Linux inherits and has not enforced since 2.4 (getrlimit(2)).
/// </summary>
public static class ProcessTag
{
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
        if (tag is null || ResourceLimit.Get(ResourceLimit.ResourceLocks, out var own) != 0)
        {
            return spawn();
        }

        _ = ResourceLimit.Set(ResourceLimit.ResourceLocks, own with { Soft = Base + tag.Value });
        try
        {
            return spawn();
        }
        finally
        {
            _ = ResourceLimit.Set(ResourceLimit.ResourceLocks, own);
        }
    }
}
