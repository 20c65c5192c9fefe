using Microkernel.Cli.Bootstrap;
using Microkernel.Import;
using Microkernel.Model;
using Microkernel.V1;
using static Microkernel.Cli.Migration.MigrationFinding;
using Object = Microkernel.V1.Object;

namespace Microkernel.Cli.Migration;

/// <summary>What rules a step out, whatever runs where. Pure.</summary>
internal static class Obstacles
{
    private const string Manual = "docs/migrating/cut-over.md";

    /// <summary>Returns why this cluster cannot run commands on all its hosts.</summary>
    public static IEnumerable<MigrationFinding> OfNodes(GetStatusResponse status) =>
        !status.Quorate
            ? [Obstacle(
                $"{status.Node} has no quorum",
                $"Bring the other nodes back. Without them, see 'By hand' in {Manual}.")]
            : status.Nodes.Where(node => !node.Witness).Select(node =>
                node.State != NodeState.Online
                    ? Obstacle(
                        $"{node.Name} is {node.State.ToString().ToLowerInvariant()}: {node.Reason}",
                        $"Bring it online: see 'mkctl status'. Without it, see 'By hand' in {Manual}.")
                : !HasSidecar(node) ? Obstacle(
                    $"microkernel-drill, which runs Pacemaker's tools, does not run on {node.Name}",
                    "Install it there.")
                : null).OfType<MigrationFinding>();

    /// <summary>Tells whether a node can run commands.</summary>
    public static bool HasSidecar(NodeStatus node) =>
        node.Drivers.Any(driver => driver.State == DriverState.Active && driver.Capabilities.Contains("drill"));

    /// <summary>Returns why this cluster must not run beside Pacemaker.</summary>
    public static IEnumerable<MigrationFinding> Beside(
        IReadOnlyList<PacemakerHost> hosts, IReadOnlyList<Object> declared) =>
    [
        .. hosts.Where(host => !host.IsInstalled).Select(host => Obstacle(
            $"{host.Node} lacks systemd or Pacemaker's tools",
            "Each member must be a node of Pacemaker; other hosts join as witnesses, or later.")),
        .. On(
            hosts, "no-agents", "the driver ocf does not run with its default folders",
            "Install microkernel-driver-ocf, without --state-dir."),
        .. On(
            hosts, "sbd", "sbd runs, and may reset a host whose Pacemaker stops",
            $"Fence by power and turn SBD off first: see {Manual}."),
        .. On(hosts, "watchdog", "the core has a watchdog, and could reset a host that Pacemaker manages",
            "Take 'watchdog' out of microkerneld.yaml and restart the core; set it after the take-over."),
        .. declared.Where(one => one.Ring is { } ring
            && hosts.Any(host => host.CorosyncMayUse(ring.Port == 0 ? Defaults.RingPort : ring.Port)))
            .Select(ring => Obstacle(
                $"{ring.Title()} has a port of corosync, and would take its packets",
                $"mkctl set ring/{ring.Name()} port={Corosync.PortBeside}")),
    ];

    /// <summary>Returns why Pacemaker cannot be asked.</summary>
    public static IEnumerable<MigrationFinding> OfStopped(IEnumerable<PacemakerHost> hosts) =>
        hosts.Where(host => host is { IsInstalled: true, Runs: false })
            .Select(host => Obstacle(
                $"Pacemaker does not run on {host.Node}", "Start it there: systemctl start pacemaker"));

    /// <summary>Returns why Pacemaker's configuration cannot be declared here.</summary>
    public static IEnumerable<MigrationFinding> OfImport(
        ImportedCluster imported, PacemakerState theirs, GetStatusResponse status, IReadOnlyList<Object> declared)
    {
        var (ours, members) =
            (status.Nodes.Where(node => !node.Witness).ToList(), theirs.Nodes.Select(node => node.Name).ToList());
        var addresses = imported.Objects.Select(one => one.Resource?.Parameters.GetValueOrDefault("ip")).ToHashSet();
        var isFirst = MigrationMarks.StepOf(MigrationMarks.ClusterOf(declared)) == MigrationStep.None;
        return
        [
            .. imported.Result.Report.Where(entry => entry.Severity == ImportSeverity.Error)
                .Select(entry => Obstacle(entry.ToString(), "")),
            .. members.Except(ours.Select(node => node.Name)).Select(name => Obstacle(
                $"Pacemaker's node {name} is not a member of this cluster",
                $"Let it join under that name: mkctl node add {name}")),
            .. ours.Select(node => node.Name).Except(members).Select(name => Obstacle(
                $"Pacemaker has no node {name}", $"Give it Pacemaker's name: mkctl node rename {name} NAME")),
            .. from node in ours
               from address in node.Addresses.Select(HostAddresses.HostOf).Where(addresses.Contains)
               select Obstacle(
                   $"{node.Name} has joined with {address}, which a resource moves",
                   "Let it join again, with --address."),
            .. declared.Where(one => isFirst && one.Resource is not null
                && !one.Metadata.Annotations.ContainsKey(MigrationMarks.Imported)).Take(1)
                .Select(one => Obstacle(
                    $"this cluster manages resources of its own, such as {one.Name()}",
                    "Begin with a cluster that has none.")),
            .. imported.Objects.Where(one => one.FenceDevice is { Unfence: true }
                or { Agent: "fence_scsi" or "fence_mpath" }).Select(one => Obstacle(
                $"{one.Title()} lets nodes in, so both clusters would change its registrations",
                $"Fence by power first, or see 'With a stop' in {Manual}.")),
        ];
    }

    /// <summary>Returns why Pacemaker cannot be stopped while the resources run.</summary>
    public static IEnumerable<MigrationFinding> ToStop(IReadOnlyList<PacemakerHost> hosts) =>
    [
        .. On(
            hosts, "kills", "stopping pacemaker.service would kill the services that its agents have started",
            "Give the unit KillMode=process again."),
        .. On(
            hosts, "drbd", "DRBD's handler fence-peer works only with Pacemaker",
            $"Write the handler that works with both: see {Manual}."),
        .. On(hosts, "dlm", "the lock manager is in use, and cannot outlast corosync",
            "Disable its resource in Pacemaker, which unmounts GFS2 and OCFS2 and deactivates shared volumes; enable it after the take-over."),
    ];

    /// <summary>Returns why Pacemaker is in no state to hand over.</summary>
    public static IEnumerable<MigrationFinding> OfState(PacemakerState theirs) =>
    [
        .. theirs.Nodes.Where(node => !node.IsOnline)
            .Select(node => Obstacle($"{node.Name} is not online in Pacemaker", "See crm_mon.")),
        .. theirs.Failed.Select(name => Obstacle(
            $"{name} has failed in Pacemaker", $"Fix it, then: crm_resource --cleanup --resource {name}")),
        .. theirs.Constraints.Where(id => id.StartsWith("drbd-fence-by-handler", StringComparison.Ordinal))
            .Select(id => Obstacle(
            $"the constraint {id} keeps a disk with old data from being promoted",
            "Wait until DRBD is in sync and has removed it.")),
    ];

    /// <summary>Returns why Pacemaker could not take what runs here.</summary>
    public static IEnumerable<MigrationFinding> ToRollBack(GetStatusResponse status) => status.Resources
        .Where(resource => resource.Agent.StartsWith("dlm:", StringComparison.Ordinal) && resource.Nodes.Count > 0)
        .Select(resource => Obstacle(
            $"{resource.Name} shares locks without corosync",
            $"Unmount what needs it: mkctl disable {resource.Name} --force --wait"));

    private static IEnumerable<MigrationFinding> On(
        IEnumerable<PacemakerHost> hosts, string fact, string message, string remedy) =>
        hosts.Where(host => host.Facts.Contains(fact)).Select(host => host.Node).ToList() is [_, ..] nodes
            ? [Obstacle($"on {string.Join(", ", nodes)} {message}", remedy)]
            : [];
}
