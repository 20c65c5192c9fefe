using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>Finds all processes of a resource, including the workers that have outlived its daemon.</summary>
/// <param name="resource">Name of the resource.</param>
/// <param name="units">Its units.</param>
/// <param name="isUnitOfAnother">Whether a control group is the unit of another resource.</param>
internal sealed class ProcessFamily(string resource, IReadOnlyList<string> units, Func<string, bool> isUnitOfAnother)
{
    private readonly uint _mark = ResourceMark.Of(resource);

    /// <summary>
    /// Returns what has its mark or is in its units, the known processes with what began later in their sessions, and
    /// the descendants of all these.
    /// </summary>
    public List<HostProcess> Find(IReadOnlyList<KnownProcess> known)
    {
        var all = HostProcess.All();
        var byId = all.ToDictionary(process => process.Key.Id);
        var shared = byId.GetValueOrDefault(Environment.ProcessId)?.Session;
        var keys = known.Select(one => one.Key).ToHashSet();
        // The number of a session that has ended is given out again, to a leader that is younger than what was known.
        var sessions = known.Where(one => one.Session > 1 && one.Session != shared
                && !(byId.GetValueOrDefault(one.Session)?.Key.Start > one.Key.Start))
            .GroupBy(one => one.Session).ToDictionary(same => same.Key, same => same.Min(one => one.Key.Start));
        var others = all.Where(process => process.Key.Id != 1 && !IsOfCluster(process)).ToList();
        var family = others.FindAll(process => IsCertain(process) || (IsLikely(process) && !IsOfAnother(process)));
        var children = others.Except(family).ToLookup(process => process.Parent);
        for (var next = 0; next < family.Count; next++)
        {
            family.AddRange(children[family[next].Key.Id]);
        }

        return family;

        bool IsLikely(HostProcess process) => keys.Contains(process.Key)
            || (sessions.TryGetValue(process.Session, out var since) && process.Key.Start >= since);
    }

    /// <summary>A driver that wakes up during a start looks like its daemon.</summary>
    private static bool IsOfCluster(HostProcess process) =>
        process.Key.Id == Environment.ProcessId || process.Name.StartsWith("microkernel", StringComparison.Ordinal);

    private bool IsCertain(HostProcess process) => ResourceMark.Of(process) == _mark
        || (units.Count > 0 && process.ReadControlGroups().Intersect(units).Any());

    private bool IsOfAnother(HostProcess process) =>
        ResourceMark.Of(process) is not null || process.ReadControlGroups().Any(isUnitOfAnother);
}
