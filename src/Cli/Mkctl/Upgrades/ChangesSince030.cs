using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Upgrades;

/// <summary>How 0.4.0 treats an object differently from 0.3.0. Pure.</summary>
internal static class ChangesSince030
{
    private const string Hold = "A manifest that leaves out its hold, such as a standby or a stop, no longer ends it. "
        + "Use a command, or give the field a value.";

    private const string FailedStop = "A failed stop is now repeated, and its node is fenced only if that lets the "
        + "resource run elsewhere. To fence at once, give the stop onFail: Fence.";

    public static IEnumerable<string> On(V1.Object item, IReadOnlyList<V1.Object> all) =>
        Holds.On(item).Any() ? [Hold, .. OnSpec(item, all)] : OnSpec(item, all);

    private static string[] OnSpec(V1.Object item, IReadOnlyList<V1.Object> all) => item switch
    {
        { Cluster: not null } when all.Any(one => one.FenceDevice is not null) => [FailedStop],
        { Location: not null } when IsOldLinkCheck(item) =>
            ["This stops its address if no host has a link. After the upgrade, delete it."],
        { Resource.Agent: Databases.GatewayAgent } when item.Metadata.Labels.ContainsKey(Databases.Label) =>
            ["The WAL that is kept for an absent host is now limited, and a replica that misses more is copied again."],
        { Resource: { } resource } => OnAgent(resource),
        _ => [],
    };

    private static string[] OnAgent(ResourceSpec resource) => resource.Agent.Split(':') switch
    {
        ["ocf", "heartbeat", "IPaddr" or "IPaddr2" or "IPv6addr"] =>
            ["An address now leaves a host whose cable is pulled, together with its group."],
        ["ocf", "heartbeat", "apache"] =>
            ["This agent misses Debian's log rotation and security updates. Replace it with systemd:apache2."],
        ["systemd" or "lsb", ..] =>
        [
            "A timer, a socket or another unit can no longer start a service where the cluster keeps it stopped. "
            + "To start one by hand, unmanage it first.",
        ],
        ["libvirt", "domain"] when resource.Parameters.ContainsKey("backup-directory") =>
        [
            "A stopped guest is now backed up too. Earlier backups can be damaged although they were reported as "
            + "complete, so check them as the changelog describes.",
        ],
        ["iscsi", "target"] when UsesChapOfTgt(resource) =>
            ["A target that shares a CHAP user with another may have lost its password. Restart it after the upgrade."],
        _ => [],
    };

    private static bool IsOldLinkCheck(V1.Object location) =>
        location.Name() == $"{location.Location.Resource}-link-passes"
        && location.Location.Rules.Any(rule => rule.Score == Scores.MinusInfinity);

    private static bool UsesChapOfTgt(ResourceSpec target) =>
        target.Parameters.GetValueOrDefault("implementation") == "tgt"
        && target.Parameters.Keys.Any(name => name.Split('.')[0] is "user" or "mutual-user");
}
