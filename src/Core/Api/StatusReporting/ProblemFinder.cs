using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Scheduling.Reporting;
using Microkernel.V1;
using DriverState = Microkernel.V1.DriverState;
using NodeState = Microkernel.V1.NodeState;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.StatusReporting;

/// <summary>
/// Finds the problems that need an operator: each has a stable code, a severity, a message and a remedy.
/// </summary>
internal static class ProblemFinder
{
    private const int ChecksPerFencing = 4;

    /// <summary>Problems in a status, the worst first.</summary>
    /// <param name="status">Without its problems.</param>
    /// <param name="snapshot">The store.</param>
    /// <param name="missingCore">For how long the core of a node has been gone.</param>
    /// <param name="heldUp">Why the planner leaves resources as they are, by name.</param>
    /// <param name="wereDown">The resources that the last status listed as down.</param>
    public static IEnumerable<Problem> Find(
        GetStatusResponse status, ClusterSnapshot snapshot, Func<string, TimeSpan?> missingCore,
        IReadOnlyDictionary<string, string>? heldUp = null, IReadOnlySet<string>? wereDown = null)
    {
        var problems = new List<Problem>();
        if (!status.Quorate)
        {
            problems.Add(QuorumLost(status));
        }
        else if (status.Leader.Length == 0)
        {
            problems.Add(ProblemKind.NoLeader.About("Cluster", status.Cluster,
                "An election is under way.", "Wait a few seconds and look again."));
        }

        if (status.Maintenance)
        {
            problems.Add(ProblemKind.Maintenance.About("Cluster", status.Cluster,
                "The cluster is in maintenance: nothing is started, stopped or recovered.",
                "When done: mkctl maintenance off"));
        }

        if (!snapshot.Cluster.FencingEnabled)
        {
            problems.Add(ProblemKind.FencingDisabled.About("Cluster", status.Cluster,
                "Fencing is disabled: what a lost node ran is not recovered by itself.",
                "Declare FenceDevices and FencingLevels and set fencingEnabled: true."));
        }

        var missing = new MissingDrivers(snapshot);
        var missingOn = status.Nodes.Where(node => !node.Witness)
            .ToDictionary(node => node.Name, node => missing.On(node.Name));
        foreach (var node in status.Nodes)
        {
            AddNode(problems, node, status, missingOn.GetValueOrDefault(node.Name) ?? [], snapshot);
        }

        foreach (var resource in status.Resources)
        {
            // An outage is known once the cluster is at rest, and does not end because something else is acted on.
            if (resource.State == RunState.Stopped && heldUp?.ContainsKey(resource.Name) == true
                && !snapshot.IsOptional(resource.Name)
                && (IsAtRest(status) || (status.Quorate && wereDown?.Contains(resource.Name) == true)))
            {
                problems.Add(ProblemKind.ResourceDown.About("Resource", resource.Name,
                    $"{resource.Reason}.", $"To see why no node can run it: mkctl why {resource.Name}"));
            }

            AddResource(problems, resource, status, missingOn);
        }

        foreach (var ring in status.Rings)
        {
            AddRing(problems, ring, status, snapshot);
        }

        foreach (var (name, value, nodes) in NodeAttributes.Shared(snapshot))
        {
            problems.Add(ProblemKind.SharedIdentity.About("Node", nodes[0],
                $"{string.Join(" and ", nodes)} have the same {name}, {value}: one can cut the other off.",
                "Give each a name of its own; the run-book says where."));
        }

        HeartbeatProblems.Add(problems, snapshot, status);
        HostProblems.Add(problems, snapshot);
        FencingProblems.Add(problems, snapshot);
        AlertProblems.Add(problems, snapshot);
        FileProblems.Add(problems, snapshot);
        problems.AddRange(PlanProblems.Of(snapshot, status.Cluster));
        HeartbeatProblems.AddMissingCores(problems, snapshot, missingCore);
        foreach (var device in status.FenceDevices)
        {
            if (device.Reason.Length > 0 && snapshot.DeviceChecks.ContainsKey(device.Name))
            {
                problems.Add(ProblemKind.FenceDevice.About("FenceDevice", device.Name,
                    $"Fence device {device.Name} does not answer: {device.Reason}",
                    "Fix it now: without it the resources of a lost node stay down."));
            }
        }

        foreach (var device in snapshot.OfKind(Object.SpecOneofCase.FenceDevice))
        {
            AddSlowDevice(problems, device, snapshot);
        }

        return problems.OrderByDescending(problem => problem.Severity);
    }

    private static Problem QuorumLost(GetStatusResponse status)
    {
        var fenced = status.Nodes.FirstOrDefault(node => node.Fencing)?.Name;
        return ProblemKind.QuorumLost.About("Cluster", status.Cluster,
            $"{status.Node} has no quorum: {status.Quorum} of {status.Voters} voters are needed. "
            + (fenced is null ? "" : $"{fenced} is being fenced. ") + status.QuorumLossOutlook,
            fenced is null
                ? "Bring nodes or networks back. Nothing is started without a quorum."
                : $"Wait: {status.Node} continues alone as soon as {fenced} is verified off.");
    }

    /// <summary>A fence action does what a check does, several times over, and waits for the power besides.</summary>
    private static void AddSlowDevice(List<Problem> problems, Object device, ClusterSnapshot snapshot)
    {
        if (snapshot.DeviceChecks.GetValueOrDefault(device.Metadata.Name)?.Took?.ToTimeSpan() is not { } took)
        {
            return;
        }

        var timeout = EffectiveFenceDevice.Of(device.FenceDevice).Timeout;
        if (took * ChecksPerFencing <= timeout)
        {
            return;
        }

        problems.Add(ProblemKind.FenceDeviceSlow.About("FenceDevice", device.Metadata.Name,
            $"Fence device {device.Metadata.Name} took {took.TotalSeconds:F1} s to answer a check; "
            + $"fencing has {timeout.TotalSeconds:F0} s.",
            $"Set its timeout to at least {Math.Ceiling(took.TotalSeconds * ChecksPerFencing):F0}s, or find out why it is slow."));
    }

    private static void AddNode(
        List<Problem> problems, NodeStatus node, GetStatusResponse status, IReadOnlyCollection<string> missing,
        ClusterSnapshot snapshot)
    {
        var cannotJoin = StartFailures.Of(node, status, snapshot);
        if (cannotJoin is not null)
        {
            problems.Add(cannotJoin);
        }

        var lostState = DataDirectoryProblems.Of(node, status, snapshot);
        if (lostState is not null)
        {
            problems.Add(lostState);
            if (node.State is NodeState.Offline or NodeState.Unknown)
            {
                // Its host is on, whatever is recorded of it.
                return;
            }
        }

        if (node.State == NodeState.Unclean)
        {
            var held = FencingHold.HoldsFencing(snapshot, node.Name)
                ? " Maintenance holds its fencing back."
                : "";
            var failure = snapshot.FenceResults.GetValueOrDefault(node.Name) is { Failures: > 0 } result
                ? $" Fencing failed {CountText.Times((int)result.Failures)}: {result.Reason}."
                : "";
            problems.Add(ProblemKind.NodeUnclean.About("Node", node.Name,
                $"{node.Name} may still run anything: {node.Reason}.{held}{failure} "
                + (node.Fencing
                    ? "It is being fenced; what it ran is recovered afterwards."
                    : "Nothing of it is recovered until it is fenced."),
                node.Fencing && failure.Length == 0
                    ? $"Wait for the fencing to end. If you know that it is off: mkctl fence confirm {node.Name}."
                    : $"If you know that it is off: mkctl fence confirm {node.Name}. To try again: mkctl fence {node.Name}."));
        }
        else if (HeartbeatProblems.HasLeft(node, snapshot))
        {
            problems.Add(ProblemKind.NodeLeft.About("Node", node.Name,
                $"{node.Name} has left gracefully.", $"To have it back: mkctl node up {node.Name}"));
        }
        else if (node.State == NodeState.Offline && NewNode.Is(snapshot, node.Name))
        {
            problems.Add(ProblemKind.NodeOffline.About("Node", node.Name, $"{node.Name} is offline: {node.Reason}.",
                snapshot.Find(Object.SpecOneofCase.Node, node.Name)?.Node switch
                {
                    { Addresses.Count: > 0 } =>
                        "Boot its host; with a boot token it joins by itself. If it is on, the log of its core says why it does not.",
                    { Id: 0 } =>
                        $"On its host, run the line that this prints: mkctl node add {node.Name}{(node.Witness ? " --witness" : "")}",
                    _ => $"Start microkerneld there, or take it out: mkctl node remove {node.Name}",
                }));
        }
        else if (node.State == NodeState.Offline && !node.Witness)
        {
            problems.Add(ProblemKind.NodeOffline.About("Node", node.Name,
                $"{node.Name} is offline: {node.Reason}.",
                cannotJoin is null ? RemedyForOffline(node.Name, snapshot) : $"See {cannotJoin.Code} first."));
        }
        else if (node.State == NodeState.Unknown
            && snapshot.Members.GetValueOrDefault(node.Name) is { MayBeShutDown: true })
        {
            problems.Add(ProblemKind.WaitingForAll.About("Node", node.Name,
                $"Nothing starts before {node.Name} is back or fenced: {node.Reason}.",
                $"Power it on. To continue without it now: mkctl fence {node.Name}"));
        }
        else if (node.State == NodeState.Unknown
            && snapshot.Members.GetValueOrDefault(node.Name) is { Incarnation.Length: > 0 })
        {
            problems.Add(ProblemKind.NodeOffline.About("Node", node.Name,
                $"The state of {node.Name}{(node.Witness ? "" : " and of what it runs")} is unknown: {node.Reason}.",
                $"Start microkerneld there. If you know that it is off: mkctl fence confirm {node.Name}"));
        }
        else if (node.State == NodeState.Unknown)
        {
            problems.Add(ProblemKind.NodeOffline.About("Node", node.Name,
                $"{node.Name} has not joined since it was declared.",
                $"Start microkerneld there, or take it out: mkctl node remove {node.Name}"));
        }
        else if (node is { State: NodeState.Offline, Witness: true })
        {
            problems.Add(ProblemKind.WitnessLost.About("Node", node.Name,
                $"Witness {node.Name} does not respond: one more loss costs the quorum.", "Bring it back."));
        }
        else if (node.State == NodeState.Joining && snapshot.InFlightFencings.ContainsKey(node.Name))
        {
            problems.Add(ProblemKind.NodeOffline.About("Node", node.Name,
                $"{node.Name} is back, but a fencing that began earlier may still hit it: what it may run waits.",
                "Wait: it joins when the timeout of that fencing has passed."));
        }
        else if (node.State == NodeState.Joining && missing.Count > 0)
        {
            problems.Add(MissingDriver(
                ProblemKind.DriverMissing, node, missing,
                "their resources do not start before it is there."));
        }
        else if (node is { Witness: false } && !snapshot.OfKind(Object.SpecOneofCase.FencingLevel)
            .Any(level => level.FencingLevel.Node == node.Name) && snapshot.Cluster.FencingEnabled)
        {
            problems.Add(ProblemKind.NoFencing.About("Node", node.Name,
                $"{node.Name} cannot be fenced: no FencingLevel is declared for it.",
                "Declare one: otherwise what it runs is not recovered when it is lost."));
        }
        if (node.State == NodeState.Online && missing.Count > 0 &&
            node.Drivers.All(driver => driver.State is DriverState.Active or DriverState.Observer))
        {
            problems.Add(MissingDriver(
                ProblemKind.DriverMissing with { Severity = Severity.Warning }, node, missing,
                "their resources run on other nodes only."));
        }

        foreach (var driver in node.Drivers.Where(driver =>
            driver.State is DriverState.Unreachable or DriverState.Refused &&
            !node.Drivers.Any(other => other.Name == driver.Name && other.State == DriverState.Active)))
        {
            problems.Add(ProblemKind.DriverUnreachable.About("Node", node.Name,
                $"Driver {driver.Name} on {node.Name} does not answer: {driver.Reason}",
                $"Start it again there; what it manages keeps running, but is not monitored."));
        }
    }

    private static string RemedyForOffline(string node, ClusterSnapshot snapshot) =>
        snapshot.Reports.GetValueOrDefault(node) is { Left: false } report
            && report.Incarnation != snapshot.Members.GetValueOrDefault(node)?.Incarnation
            ? "Its core has reported since, but it joins only when heartbeats pass both ways. If this lasts, check "
                + "its heartbeat driver, and that no firewall drops the rings' UDP port."
            : "Find out why it was lost, then power it on; it joins by itself.";

    private static Problem MissingDriver(
        ProblemKind kind, NodeStatus node, IEnumerable<string> missing, string effect) => kind.About(
        "Node", node.Name,
        $"No driver on {node.Name} runs {string.Join(", ", missing.Select(agentClass => $"{agentClass}: agents"))}: {effect}",
        $"Start that driver on {node.Name}, or install it there.");

    private static void AddResource(
        List<Problem> problems, ResourceStatus resource, GetStatusResponse status,
        Dictionary<string, IReadOnlyCollection<string>> missingDrivers)
    {
        // A missing driver is told once for its node, not for each of its resources.
        var failures = resource.Failures.Where(failure => failure.Operation != "probe" ||
            missingDrivers.GetValueOrDefault(failure.Node)?.Contains(MissingDrivers.ClassOf(resource.Agent)) != true)
                .ToList();
        if (resource.State == RunState.Failed)
        {
            var failed = resource.Instances.Where(one => one.State == RunState.Failed).Select(one => one.Node);
            problems.Add(ProblemKind.ResourceFailed.About("Resource", resource.Name,
                $"{resource.Name} failed on {string.Join(", ", failed)}: {resource.Reason}",
                $"Fix the cause, then: mkctl cleanup {resource.Name}"));
        }
        else if (failures.Count > 0)
        {
            problems.Add(ProblemKind.ResourceFailures.About("Resource", resource.Name,
                string.Join("; ", failures.Select(failure => failure.Operation == "probe"
                    ? $"{resource.Name} cannot run on {failure.Node}: {failure.Reason}"
                    : $"{failure.Operation} of {resource.Name} failed {TimesOf(failure)} on {failure.Node}: {failure.Reason}")),
                $"Fix the cause, then: mkctl cleanup {resource.Name}"));
        }
        else if (resource.FencedForStop.Count > 0)
        {
            problems.Add(ProblemKind.ResourceFailures.About("Resource", resource.Name,
                $"{resource.Name} failed to stop on {string.Join(" and ", resource.FencedForStop)}, which only the end of that boot resolved. "
                + "If a stop fails again it stays blocked, and no node is fenced for it.",
                $"Fix the cause, then: mkctl cleanup {resource.Name}"));
        }

        // Of a node that joins there is only what it ran before it was lost.
        if (resource is { Cloned: false, Nodes.Count: > 1 }
            && !resource.Instances.Any(one => one.MigratingTo.Length > 0) &&
            status.Nodes.Count(node => node.State != NodeState.Joining && resource.Nodes.Contains(node.Name)) > 1)
        {
            problems.Add(ProblemKind.ResourceMultiple.About("Resource", resource.Name,
                $"{resource.Name} is active on {string.Join(" and ", resource.Nodes)}.",
                "It is stopped on all and started on one; check its data."));
        }
    }

    private static string TimesOf(ResourceFailure failure) =>
        failure.OperationCount > 0 && failure.OperationCount < failure.Count
            ? $"{CountText.Times((int)failure.OperationCount)} ({failure.Count} failures in all)"
            : CountText.Times((int)failure.Count);

    /// <summary>Whether all that could be done has been done: what does not run then will not run by itself.</summary>
    private static bool IsAtRest(GetStatusResponse status) =>
        status is { Quorate: true, Transition: null } && status.Nodes.All(node => node.State != NodeState.Joining);

    private static void AddRing(
        List<Problem> problems, RingStatus ring, GetStatusResponse status, ClusterSnapshot snapshot)
    {
        var unheard = ring.Peers.Where(peer => !peer.Heard).Select(peer => peer.Node)
            .Where(peer => status.Nodes.Any(node => node.Name == peer && node.State == NodeState.Online))
            .Where(peer => SilenceProblems.SuspectSince(snapshot, peer) is null).ToList();
        if (unheard.Count > 0)
        {
            problems.Add(ProblemKind.RingFault.About("Ring", ring.Name,
                $"{status.Node} does not hear {string.Join(", ", unheard)} on ring {ring.Name}.",
                $"Look at its network. {RingRedundancy.Of(status, unheard, ring.Name)}"));
        }
    }
}
