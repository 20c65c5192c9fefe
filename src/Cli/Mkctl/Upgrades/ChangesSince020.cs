using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Upgrades;

/// <summary>How 0.3.0 treats an object differently from 0.2.0. Pure.</summary>
internal static class ChangesSince020
{
    private const string GuestEdit = "An edit that restarts a running guest now needs --force, also in your scripts.";

    private const string DifferingCopy =
        "A copy that a comparison finds to differ no longer takes over, unless you set on-mismatch=take-over.";

    private const string PanicOnErrors = "From its next mount, a host with an I/O error on GFS2 panics and is fenced.";

    private const string TakingTurns = "Two nodes without an arbiter now take turns at fencing, and need no delay. "
        + "If the host whose turn is first hangs, it is fenced after at least 23 s.";

    public static IEnumerable<string> On(V1.Object item, IReadOnlyList<V1.Object> all) => item switch
    {
        { Cluster: { } cluster } => OnCluster(cluster),
        { FenceDevice: { } device } => OnDevice(device),
        { FencingLevel: { } level } when level.Devices.Any(HasMissingAsOff) =>
            ["missing_as_off is now ignored here. To keep it, set it on the device, with trustAgent: true."],
        { Resource.Agent: "ocf:heartbeat:Filesystem" } when GetsPanicOnErrors(item.Resource) && IsCloned(item, all) =>
            [PanicOnErrors, .. OnSecrets(item.Resource)],
        { Resource: { } resource } => OnAgent(resource).Concat(OnSecrets(resource)),
        _ => [],
    };

    private static IEnumerable<string> OnCluster(ClusterSpec cluster)
    {
        var grace = EffectiveCluster.Of(cluster).GracePeriod;
        if (cluster is { HeartbeatTimeout: not null, GracePeriod: null } && grace > TimeSpan.Zero)
        {
            yield return $"A silent node that is not known to be off now gets {DurationText.Format(grace)} more before "
                + "it is fenced. Set gracePeriod=0s to keep the old timing.";
        }

        if (cluster.PriorityFencingDelay is not null)
        {
            yield return TakingTurns;
        }
    }

    private static IEnumerable<string> OnDevice(FenceDeviceSpec device)
    {
        if (BuiltInDevices.Has(device.Agent) && !device.TrustAgent)
        {
            yield return "The watchdog of a virtual machine no longer proves that it is off. If your hosts are virtual "
                + "and never paused, set trustAgent=true through the first node that you have upgraded.";
        }

        if (FenceTarget.MissingAsOff.Any(device.Parameters.ContainsKey) && !device.TrustAgent)
        {
            yield return "missing_as_off is now ignored unless the device has trustAgent: true.";
        }

        if (device.Delay is not null)
        {
            yield return TakingTurns;
        }

        var namesSystem = device.Parameters.Keys.Any(key => key is "systems_uri" or "systems-uri");
        if (device.Agent == "fence_redfish" && !namesSystem)
        {
            yield return "If the controller has several hosts, fencing now fails until you set systems_uri.";
        }
    }

    private static string[] OnAgent(ResourceSpec resource) => resource.Agent switch
    {
        "libvirt:domain" => [$"{GuestEdit} Guests now migrate two at a time, and a shutdown waits for them."],
        "xen:domain" or "ocf:heartbeat:VirtualDomain" or "ocf:heartbeat:Xen" => [GuestEdit],
        "etcd:gateway" =>
        [
            "A gateway now takes a changed Secret without a restart, so Patroni must have the password that is in it. "
            + "A constraint that keeps the address from the primary's node now causes a switchover.",
        ],
        "drbd:pool" =>
        [
            "A blank disk is now taken only by 'mkctl pool replace'. New volumes wait until both hosts are upgraded. "
            + "systemd no longer forces a shutdown after 30 minutes, so that migrations and resyncs can finish.",
        ],
        "drbd:resource" when ValueOf(resource, "fencing") == "dont-care" =>
            ["The status now warns of fencing=dont-care.", DifferingCopy],
        "drbd:resource" or "drbd:volume" => [DifferingCopy],
        "md:array" => ["systemd no longer forces a shutdown after 30 minutes, so that a resync can finish."],
        "ocf:heartbeat:anything" when IsOldCheck(resource) =>
        [
            "This check keeps a stale result while it is stopped. After the upgrade, delete the objects of its "
            + "address and create or import it again. The address is down in between.",
        ],
        _ => [],
    };

    private static string[] OnSecrets(ResourceSpec resource) =>
        resource.Agent.StartsWith("ocf:", StringComparison.Ordinal) && resource.SecretParameters.Count > 0
            ? ["If anyone has run 'mkctl agent test' on it, viewers may have seen its secrets, so change them."]
            : [];

    private static bool GetsPanicOnErrors(ResourceSpec mount) => ValueOf(mount, "fstype") == "gfs2"
        && !ValueOf(mount, "options").Split(',').Any(option => option.Split('=')[0] is "errors" or "debug");

    private static bool IsCloned(V1.Object resource, IReadOnlyList<V1.Object> all) =>
        resource.Resource.Clone_ is not null
        || all.Any(one => one.Group?.Clone_ is not null && one.Group.Members.Contains(resource.Name()));

    private static bool HasMissingAsOff(FencingStep step) => FenceTarget.MissingAsOff.Any(step.Parameters.ContainsKey);

    private static bool IsOldCheck(ResourceSpec resource) =>
        ValueOf(resource, "monitor_hook").Contains("attrd_updater", StringComparison.Ordinal);

    private static string ValueOf(ResourceSpec spec, string name) => spec.Parameters.GetValueOrDefault(name, "");
}
