using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Arbitration;

/// <summary>
/// Decides when two nodes rely on their arbiter, and which of them may hold its lease. Pure. ADR 0026 has the argument.
/// </summary>
internal static class ArbiterPolicy
{
    /// <summary>
    /// How long a lease lasts from when it was asked for; between two nodes with an arbiter, a grant too.
    /// </summary>
    public static readonly TimeSpan Lease = TimeSpan.FromSeconds(4);

    private static readonly TimeSpan ClaimStepMax = TimeSpan.FromSeconds(2);

    /// <summary>The fence device that is the arbiter; null where none is declared.</summary>
    public static Object? DeviceOf(ClusterSnapshot snapshot) =>
        snapshot.OfKind(Object.SpecOneofCase.FenceDevice)
            .FirstOrDefault(device => device.FenceDevice.Agent == BuiltInDevices.Arbiter);

    /// <summary>The first level of a node that has a device with an agent; null where none has.</summary>
    public static Object? LevelOf(ClusterSnapshot snapshot, string node, string agent) =>
        snapshot.OfKind(Object.SpecOneofCase.FencingLevel)
            .FirstOrDefault(level => level.FencingLevel.Node == node && level.FencingLevel.Devices.Any(step =>
                snapshot.Find(Object.SpecOneofCase.FenceDevice, step.Device)?.FenceDevice.Agent == agent));

    /// <summary>
    /// Says why the other node may have continued alone behind this one's history; null where the record shows that it
    /// has not.
    /// </summary>
    public static string? AgainstHistory(ArbiterRecord record, ArbiterState state, string self) =>
        state.Token != 0 && (record.Token == state.Token || record.Alone == self && record.PreviousToken == state.Token)
            ? null
        : record.Alone.Length > 0 && record.Alone != self
            ? $"the arbiter's record shows that {record.Alone} has continued alone since"
        : "the arbiter has no record of this cluster's history";

    /// <summary>
    /// Says why a node may not claim the lease; null where it may. Another's lease is over when this node has known the
    /// same record for as long as a lease lasts, so clocks need not agree.
    /// </summary>
    public static string? AgainstClaim(ArbiterRecord record, TimeSpan age, ArbiterState state, string self) =>
        AgainstHistory(record, state, self)
        ?? (record.Holder.Length > 0 && record.Holder != self && age < Lease * GrantRenewer.ClockSkewFactor
            ? $"{record.Holder} holds the arbiter's lease"
            : null);

    /// <summary>
    /// How long a node lets the other claim the lease first. Reaching the gateway counts more than running the service.
    /// Even the last in line claims before its own watchdog fires.
    /// </summary>
    public static TimeSpan ClaimDelay(ArbiterState state, bool reachesGateway, bool runsLess)
    {
        var earliestReset = state.WatchdogTimeout.ToTimeSpan() / WatchdogTiming.TimeoutsUntilReset;
        var step = TimeSpan.FromTicks(Math.Min(ClaimStepMax.Ticks, earliestReset.Ticks / 7));
        return step * ((reachesGateway ? 0 : 2) + (runsLess ? 1 : 0));
    }

    /// <summary>Says what an operator has done that keeps the arbiter out of use; null where nothing.</summary>
    public static string? SwitchedOff(ClusterSnapshot snapshot, IReadOnlyList<string> nodes) =>
        DeviceOf(snapshot) is null ? "none is declared"
        : !snapshot.Cluster.FencingEnabled ? "fencing is switched off"
        : nodes.Any(snapshot.IsInMaintenance)
            ? "maintenance holds fencing back"
            : null;

    /// <summary>
    /// Says what is wrong so that two nodes cannot count on the arbiter; null where nothing is known to be.
    /// </summary>
    public static string? Fault(ClusterSnapshot snapshot, IReadOnlyList<string> nodes) =>
        nodes.Select(node => snapshot.Reports.GetValueOrDefault(node) switch
        {
            _ when LevelOf(snapshot, node, BuiltInDevices.Arbiter) is null => $"no FencingLevel of {node} names it",
            null or { Arbiter: null } => $"the core of {node} knows no arbiters",
            { Arbiter.Failure: { Length: > 0 } failure } => $"{node} cannot use it: {failure}",
            { Watchdog: null } => WatchdogTrust.Failure(snapshot, node) ?? $"{node} has no armed watchdog",
            _ => WatchdogTrust.Flaw(snapshot, DeviceOf(snapshot)!.Metadata.Name, node),
        }).FirstOrDefault(fault => fault is not null);

    /// <summary>The next step of two voters; null where they stay as they are.</summary>
    public static ArbiterState? Next(ClusterSnapshot snapshot, IReadOnlyList<string> nodes)
    {
        var state = snapshot.Arbiter;
        var reports = nodes.Select(snapshot.Reports.GetValueOrDefault).ToList();
        // A core that knows no arbiters acts on no state.
        if (reports.Exists(report => report is null || report.Arbiter is { } own && own.Sequence != state.Sequence))
        {
            return null;
        }

        if ((SwitchedOff(snapshot, nodes) ?? Fault(snapshot, nodes)) is not null)
        {
            return state.Use == ArbiterUse.Unspecified ? null
                : Step(state, state.Use == ArbiterUse.InUse ? ArbiterUse.Changing : ArbiterUse.Unspecified);
        }

        var timeout = Duration.FromTimeSpan(reports.Max(report => WatchdogTiming.ResetBound(report!.Watchdog)));
        var isWanted = state.Use == ArbiterUse.InUse
            ? !timeout.Equals(state.WatchdogTimeout)
            : state.Token != 0 && reports.TrueForAll(report => report!.Arbiter.Token == state.Token);
        if (!isWanted)
        {
            return null;
        }

        var next = Step(state, state.Use == ArbiterUse.Changing ? ArbiterUse.InUse : ArbiterUse.Changing);
        next.WatchdogTimeout = timeout;
        return next;
    }

    /// <summary>A state with another use.</summary>
    public static ArbiterState Step(ArbiterState state, ArbiterUse use) =>
        new(state) { Use = use, Sequence = state.Sequence + 1 };
}
