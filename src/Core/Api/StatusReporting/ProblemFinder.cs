using Microkernel.Api.Problems;
using Microkernel.Api.Verdicts;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.Model.Verdicts;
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
    public static IEnumerable<Problem> Find(
        GetStatusResponse status, ClusterSnapshot snapshot, Func<string, TimeSpan?> missingCore)
    {
        var problems = new List<Problem>();
        if (!status.Quorate)
        {
            problems.Add(Wording.QuorumLost(status.Cluster, status.Node, status.Quorum, status.Voters,
                status.Nodes.FirstOrDefault(node => node.Fencing)?.Name, status.QuorumLossOutlook));
        }
        else if (status.Leader.Length == 0)
        {
            problems.Add(Wording.NoLeader(status.Cluster));
        }
        else if (status.Nodes.Count == 0)
        {
            problems.Add(new(Wording.NodeUnknown(status.Node, "it is still reading the store")) { Transient = true });
        }

        if (status.Maintenance)
        {
            problems.Add(BackupProblems.IsAsRestored(snapshot)
                ? Wording.HeldSinceRestore(status.Cluster)
                : Wording.Maintenance(status.Cluster));
        }

        if (!snapshot.Cluster.FencingEnabled)
        {
            problems.Add(Wording.FencingDisabled(status.Cluster));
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
            AddResource(problems, resource, status, missingOn);
        }

        foreach (var ring in status.Rings)
        {
            AddRing(problems, ring, status, snapshot);
        }

        foreach (var (name, value, nodes) in NodeAttributes.Shared(snapshot))
        {
            problems.Add(Wording.SharedIdentity(nodes[0], string.Join(" and ", nodes), name, value));
        }

        HeartbeatProblems.Add(problems, snapshot, status);
        HostProblems.Add(problems, snapshot);
        problems.AddRange(ClockProblems.Of(snapshot, status.Cluster));
        problems.AddRange(DriverProblems.Of(snapshot, status));
        FencingProblems.Add(problems, snapshot);
        AlertProblems.Add(problems, snapshot);
        problems.AddRange(BackupProblems.Of(snapshot, status));
        FileProblems.Add(problems, snapshot, status);
        problems.AddRange(PlanProblems.Of(snapshot, status.Cluster));
        HeartbeatProblems.AddMissingCores(problems, snapshot, missingCore);
        foreach (var device in status.FenceDevices)
        {
            if (device.Reason.Length > 0 && snapshot.DeviceChecks.ContainsKey(device.Name))
            {
                problems.Add(Wording.FenceDeviceFails(device.Name, device.Reason));
            }
        }

        foreach (var device in snapshot.OfKind(Object.SpecOneofCase.FenceDevice))
        {
            AddSlowDevice(problems, device, snapshot);
        }

        return problems.OrderByDescending(problem => problem.Severity);
    }

    /// <summary>A fence action does what a check does, several times over, and waits for the power besides.</summary>
    private static void AddSlowDevice(List<Problem> problems, Object device, ClusterSnapshot snapshot)
    {
        // A check that has failed has measured its own timeout, and not the device.
        if (snapshot.DeviceChecks.GetValueOrDefault(device.Metadata.Name) is not { Reason: "" } check
            || check.Took?.ToTimeSpan() is not { } took)
        {
            return;
        }

        var timeout = FencingTimeouts.Of(snapshot, new FencingStep { Device = device.Metadata.Name }).Timeout;
        if (took * ChecksPerFencing <= timeout)
        {
            return;
        }

        problems.Add(Wording.FenceDeviceSlow(
            device.Metadata.Name, took.TotalSeconds, timeout.TotalSeconds, took.TotalSeconds * ChecksPerFencing));
    }

    private static void AddNode(
        List<Problem> problems, NodeStatus node, GetStatusResponse status, IReadOnlyCollection<string> missing,
        ClusterSnapshot snapshot)
    {
        var agents = missing.Select(agentClass => $"{agentClass}: agents");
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
            var result = snapshot.FenceResults.GetValueOrDefault(node.Name) ?? new();
            problems.Add(Wording.NodeUnclean(node.Name, node.Reason, FencingHold.HoldsFencing(snapshot, node.Name),
                node.Fencing, result.Failures, result.Reason, result.Failures == 0 || HasDevice(node.Name, snapshot)));
        }
        else if (node is { State: NodeState.Online, Fencing: true } && status.Quorate)
        {
            problems.Add(LateRequests.MayHit(snapshot, node.Name)
                ? Wording.FenceWithdrawn(node.Name)
                : Wording.FencingContinues(node.Name));
        }
        else if (StoreHistory.IsLeftBehind(snapshot.Members.GetValueOrDefault(node.Name))
            && !HasReportedAgain(node.Name, snapshot))
        {
            problems.Add(Wording.NodeLeftBehind(node.Name, node.Reason, node.Witness));
        }
        else if (HeartbeatProblems.HasLeft(node, snapshot))
        {
            problems.Add(StoredJobs.PatchOf(snapshot, node.Name) is { } patch
                ? Wording.NodeLeftForPatch(node.Name, $"{patch.Id}")
                : WasFencedInItsLeave(node.Name, snapshot) ? Wording.NodeLeft(node.Name, wasFenced: true)
                : IsClusterStopped(snapshot) ? Wording.NodeLeftWithAll(node.Name)
                : Wording.NodeLeft(node.Name));
        }
        else if (node.State == NodeState.Offline && NewNode.Is(snapshot, node.Name))
        {
            problems.Add(Wording.NewNodeOffline(
                node.Name, node.Reason, snapshot.Find(Object.SpecOneofCase.Node, node.Name)?.Node, node.Witness));
        }
        else if (node.State == NodeState.Offline && !node.Witness)
        {
            problems.Add(Wording.NodeOffline(
                node.Name, node.Reason, cannotJoin is not null, HasReportedAgain(node.Name, snapshot)));
        }
        else if (node.State == NodeState.Unknown
            && snapshot.Members.GetValueOrDefault(node.Name) is { MayBeShutDown: true })
        {
            problems.Add(Wording.NodeAwaited(node.Name, node.Reason));
        }
        else if (node.State == NodeState.Unknown
            && snapshot.Members.GetValueOrDefault(node.Name) is { Incarnation.Length: > 0 })
        {
            problems.Add(node.Witness && StoreHistory.IsUnmet(snapshot.Members[node.Name])
                ? Wording.WitnessAwaited(node.Name, node.Reason)
                : Wording.NodeNotMet(node.Name, node.Reason, node.Witness));
        }
        else if (node.State == NodeState.Unknown)
        {
            problems.Add(Wording.NodeNeverJoined(node.Name));
        }
        else if (node is { State: NodeState.Offline, Witness: true })
        {
            problems.Add(Wording.WitnessLost(node.Name));
        }
        else if (node.State == NodeState.Joining && snapshot.InFlightFencings.ContainsKey(node.Name))
        {
            problems.Add(Wording.FencingMayHit(node.Name));
        }
        else if (node.State == NodeState.Joining && missing.Count > 0)
        {
            problems.Add(Wording.DriverMissing(node.Name, agents, blocks: true));
        }
        else if (node is { Witness: false } && !snapshot.OfKind(Object.SpecOneofCase.FencingLevel)
            .Any(level => level.FencingLevel.Node == node.Name) && snapshot.Cluster.FencingEnabled)
        {
            problems.Add(Wording.NoFencing(node.Name));
        }
        if (node.State == NodeState.Online && missing.Count > 0 &&
            node.Drivers.All(driver => driver.State is DriverState.Active or DriverState.Observer))
        {
            problems.Add(Wording.DriverMissing(node.Name, agents, blocks: false));
        }

        foreach (var driver in node.Drivers.Where(driver =>
            driver.State is DriverState.Unreachable or DriverState.Refused &&
            !node.Drivers.Any(other => other.Name == driver.Name && other.State == DriverState.Active)))
        {
            problems.Add(Wording.DriverUnreachable(node.Name, driver.Name, driver.Reason));
        }
    }

    /// <summary>A watchdog that has proved nothing proves no more at a second try.</summary>
    private static bool HasDevice(string node, ClusterSnapshot snapshot) => FencingLevels.StepsOf(snapshot, node)
        .Any(step => snapshot.Find(Object.SpecOneofCase.FenceDevice, step.Device)?.FenceDevice.Agent != "watchdog");

    private static bool IsClusterStopped(ClusterSnapshot snapshot) => snapshot.OfKind(Object.SpecOneofCase.Node)
        .All(node => node.Node is { Leave: true } or { Role: NodeRole.Witness });

    private static bool WasFencedInItsLeave(string node, ClusterSnapshot snapshot) =>
        snapshot.FenceResults.GetValueOrDefault(node) is { Proof.WasOff: false }
        && snapshot.FenceResults.RevisionOf(node) > snapshot.Find(Object.SpecOneofCase.Node, node)?.Metadata.Revision;

    private static bool HasReportedAgain(string node, ClusterSnapshot snapshot) =>
        snapshot.Reports.GetValueOrDefault(node) is { Left: false } report
        && report.Incarnation != snapshot.Members.GetValueOrDefault(node)?.Incarnation;

    private static void AddResource(
        List<Problem> problems, ResourceStatus resource, GetStatusResponse status,
        Dictionary<string, IReadOnlyCollection<string>> missingDrivers)
    {
        // A missing driver is told once for its node, not for each of its resources.
        var failures = resource.Failures.Where(failure => failure.Operation != "probe" ||
            missingDrivers.GetValueOrDefault(failure.Node)?.Contains(AgentClass.Of(resource.Agent)) != true)
                .ToList();
        if (resource.State == RunState.Failed)
        {
            var failed = resource.Instances.Where(one => one.State == RunState.Failed).Select(one => one.Node);
            var stop = failures.Find(one => one.Operation == "stop" && failed.Contains(one.Node));
            var reason = stop is null ? resource.Reason : $"{resource.Reason}. Its last stop: {stop.Reason}";
            problems.Add(Wording.ResourceFailed(resource.Name, failed, reason, isOfStop: stop is not null));
        }
        else if (failures.Count > 0)
        {
            problems.Add(Wording.ResourceFailures(resource.Name, failures));
        }
        else if (resource.FencedForStop.Count > 0)
        {
            problems.Add(Wording.FencedForStop(resource.Name, resource.FencedForStop));
        }

        // Only the instances of a globally unique clone have names of their own.
        foreach (var copies in resource.Instances.Where(one => !resource.Cloned || one.Name != resource.Name)
            .GroupBy(one => one.Name).Where(copies => copies.All(one => one.MigratingTo.Length == 0)))
        {
            var nodes = copies.Where(one => one.State != RunState.Starting && !ResourceJudge.IsUnknown(one))
                .Select(one => one.Node).ToList();

            // Of a node that joins there is only what it ran before it was lost.
            if (nodes.Count > 1
                && status.Nodes.Count(node => node.State != NodeState.Joining && nodes.Contains(node.Name)) > 1)
            {
                problems.Add(Wording.ResourceMultiple(copies.Key, string.Join(" and ", nodes)));
            }
        }
    }

    private static void AddRing(
        List<Problem> problems, RingStatus ring, GetStatusResponse status, ClusterSnapshot snapshot)
    {
        // Without a quorum nobody declares a silent host lost, but its silence is no fault of a ring.
        var unheard = ring.Peers.Where(peer => !peer.Heard).Select(peer => peer.Node)
            .Except(status.Quorate ? [] : status.SilentPeers())
            .Where(peer => status.Nodes.Any(node => node.Name == peer && node.State == NodeState.Online))
            .Where(peer => SilenceProblems.SuspectSince(snapshot, peer) is null).ToList();
        if (unheard.Count > 0)
        {
            problems.Add(Wording.RingFault(
                ring.Name, status.Node, unheard, RingRedundancy.Of(status, unheard, ring.Name)));
        }
    }
}
