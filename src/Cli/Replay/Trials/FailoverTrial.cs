using Microkernel.Import;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Placement = Microkernel.Scheduling.Plans.Placement;

namespace Microkernel.Replay.Trials;

/// <summary>Tests imported manifests as a whole: the scheduler plans the failure of each check and each host.</summary>
public sealed class FailoverTrial
{
    private const int NodesMax = 64;

    // Each of these is a plan of the whole cluster.
    private const int FaultsMax = 200;

    private readonly IReadOnlyList<V1.Object> _objects;
    private readonly List<AttributeCheck> _checks;
    private readonly List<(string User, string Device, List<string> Disks)> _mounts;
    private readonly SupposedCluster _cluster;
    private readonly HashSet<string> _strayMounts = [];
    private readonly List<string> _findings = [];

    private FailoverTrial(IReadOnlyList<V1.Object> objects, DateTimeOffset now)
    {
        _objects = objects;
        _checks = [.. objects.Select(AttributeCheck.Of).OfType<AttributeCheck>()];
        _mounts =
        [
            .. DiskUsers.Find(objects).Where(use => use.Disks.Count > 0)
                .Select(use => (use.User.Name(), use.Device, use.Disks.Select(disk => disk.Name()).ToList())),
        ];
        _cluster = new SupposedCluster(objects, _checks, now);
    }

    /// <summary>Returns a sentence for each fault that moves nothing, and each mount away from its disk.</summary>
    /// <param name="objects">A valid configuration.</param>
    /// <param name="now">The time for its rules.</param>
    public static IReadOnlyList<string> Run(IReadOnlyList<V1.Object> objects, DateTimeOffset now)
    {
        var hosts = objects.Where(one => one.Node is not null).Select(one => one.Name()).ToList();
        if (hosts.Count is >= 2 and <= NodesMax)
        {
            return new FailoverTrial(objects, now).FailEach(hosts);
        }

        return objects.Any(one => one.Resource is not null)
            ? [$"failover was not tested: that needs 2 to {NodesMax} nodes, and the files name {hosts.Count}"]
            : [];
    }

    private List<string> FailEach(List<string> hosts)
    {
        FindStrayMounts(_cluster.Healthy, "with all hosts healthy");
        FindRuledOut();
        hosts.ForEach(FailHost);
        _checks.Take(FaultsMax).ToList().ForEach(FailCheck);
        _mounts.Take(FaultsMax).ToList().ForEach(mount => FailDisks(mount.User, mount.Disks));
        FindEarlyMounts();
        if (Math.Max(_checks.Count, _mounts.Count) > FaultsMax)
        {
            _findings.Add($"failover was tested only for the first {FaultsMax} checks and disks");
        }

        return _findings;
    }

    private void FindRuledOut()
    {
        var unplaced = _cluster.Unplaced.ToList();
        foreach (var location in _objects.Where(one => one.Location is { Rules.Count: > 0 }))
        {
            var cause = $"location {location.Name()} ";
            if (unplaced.Find(place => place.Reason.Contains(cause, StringComparison.Ordinal)) is { } banned)
            {
                _findings.Add(
                    $"with all hosts healthy, {banned.Resource} runs nowhere: check the rules of {location.Title()},"
                        + " and that something sets their attributes");
            }
        }
    }

    private void FindEarlyMounts() => _findings.AddRange(
        from mount in _mounts.Take(FaultsMax)
        where !_strayMounts.Contains(mount.User) && _cluster.StartsBeforePromotion(mount.User, mount.Disks)
        select $"{mount.User} may start before its disk {mount.Device} is promoted: add an Order after the promotion"
            + $" of {string.Join(" or ", mount.Disks)}");

    private void FailHost(string host)
    {
        var after = _cluster.WithoutHost(host);
        var watchers = _objects.Where(one => HostCheck.Is(one.Resource)).Select(one => one.Name());
        var lost = _cluster.Healthy.Where(IsLost).Select(before => before.Key).Except(watchers).ToList();
        if (lost.Count > 0)
        {
            _findings.Add($"if {host} fails, no other host takes over {string.Join(", ", lost)}");
        }

        FindStrayMounts(after, $"if {host} fails");

        bool IsLost(IGrouping<string, Placement> before) => before.Any(place => place.Promoted)
            ? !after[before.Key].Any(place => place.Promoted)
            : !after.Contains(before.Key);
    }

    private void FailCheck(AttributeCheck check)
    {
        var users = _objects.Where(one => one.Location is { } location && check.IsUsedBy(location))
            .Select(one => one.Location.Resource).Distinct().ToList();
        if (users.Count == 0)
        {
            _findings.Add($"if {check.Resource} fails, nothing moves: no Location uses {check.Attribute}");
        }

        foreach (var onHost in users.GroupBy(user => MainPlace(user)?.Node).Where(group => group.Key is not null))
        {
            var host = onHost.Key!;
            var fault = $"if {check.Resource} fails on {host}";
            var after = _cluster.WithFailed(check, host);
            _findings.AddRange(onHost.Where(user => Stays(user, after)).Select(user =>
                $"{fault}, {user} stays there: the check's weight is too small against the preferences and the"
                    + " stickiness. To move it, ban the nodes where the check fails"));
            FindStrayMounts(after, fault);
        }
    }

    // A mount that no constraint ties to its disk may have been placed beside it by chance.
    private void FailDisks(string user, List<string> disks)
    {
        if (!_strayMounts.Contains(user) && MainPlace(user)?.Node is { } host)
        {
            FindStrayMounts(_cluster.WithOutdated(disks, host), $"if the disk fails on {host}");
        }
    }

    private void FindStrayMounts(ILookup<string, Placement> plan, string when)
    {
        foreach (var (user, device, disks) in _mounts)
        {
            var primaries = disks.SelectMany(disk => plan[disk]).Where(place => place.Promoted)
                .Select(place => place.Node).ToList();
            var stray = plan[user].FirstOrDefault(place => !primaries.Contains(place.Node));
            if (stray is not null && _strayMounts.Add(user))
            {
                _findings.Add(
                    $"{when}, {user} is planned on {stray.Node}, away from its disk {device}: add a Colocation with"
                        + $" the promoted role of {string.Join(" or ", disks)}, and an Order");
            }
        }
    }

    private bool Stays(string name, ILookup<string, Placement> after) => MainPlace(name) is { } before
        && after[FirstMember(name)].Any(place => place.Node == before.Node && place.Promoted == before.Promoted);

    private Placement? MainPlace(string name) => _cluster.Healthy[FirstMember(name)].MaxBy(place => place.Promoted);

    private string FirstMember(string name) =>
        _objects.FirstOrDefault(one => one.Group is not null && one.Name() == name)?.Group.Members[0] ?? name;
}
