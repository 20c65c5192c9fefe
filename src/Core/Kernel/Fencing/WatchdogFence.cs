using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;
using RequestOp = Etcdserverpb.RequestOp;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Fences by a node's own watchdog: the node is refused all further grants, then the time is waited after which its
/// watchdog has surely reset it, or it has stopped all that it ran.
/// </summary>
internal sealed class WatchdogFence(ClusterTracker tracker, StateWriter writer, IQuorum quorum, TimeProvider time)
{
    /// <summary>How often a revocation is tried while the node's report keeps changing.</summary>
    private const int RevocationsMax = 5;

    /// <summary>A node that can be reached ends the suspension of its watchdog when it sees a fence request.</summary>
    private static readonly TimeSpan ResumptionTime = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Whether a device stands for its nodes' own watchdogs; where a quorum is left, an arbiter is no more than that.
    /// </summary>
    public static bool IsDevice(ClusterSnapshot snapshot, string device) =>
        snapshot.Find(Object.SpecOneofCase.FenceDevice, device) is { } found
        && BuiltInDevices.Has(found.FenceDevice.Agent);

    /// <summary>Answers which nodes that count on the device have no armed watchdog; empty when all have one.</summary>
    public static string Check(ClusterSnapshot snapshot, string device)
    {
        var nodes = snapshot.OfKind(Object.SpecOneofCase.FencingLevel)
            .Where(level => level.FencingLevel.Devices.Any(step => step.Device == device))
            .Select(level => level.FencingLevel.Node).Distinct()
            .Where(node => snapshot.Members.GetValueOrDefault(node)?.State == MemberState.Online).ToList();
        var without = nodes.FindAll(node =>
            snapshot.Reports.GetValueOrDefault(node)?.Watchdog is null && !IsSuspended(snapshot, node));
        return without.Count > 0
            ? WatchdogTrust.Failure(snapshot, without[0]) ?? $"no armed watchdog on {string.Join(", ", without)}"
            : nodes.Select(node => WatchdogTrust.Flaw(snapshot, device, node)).OfType<string>().FirstOrDefault("");
    }

    /// <summary>
    /// Answers the requests to fence a node that its watchdog has reset, and that was back before the other of two
    /// could take over. Its new boot is the proof; the node is not off, and is probed like any that has booted.
    /// </summary>
    public static List<RequestOp> AnswerRebooted(ClusterSnapshot snapshot, DateTimeOffset now) =>
    [
        .. from request in snapshot.FenceRequests
           let node = request.Key
           where request.Value.BootId.Length > 0
               && snapshot.Reports.GetValueOrDefault(node) is { BootId.Length: > 0 } report &&
               report.BootId != request.Value.BootId
           let level = ArbiterPolicy.LevelOf(snapshot, node, BuiltInDevices.Arbiter)
           where level is not null
           let proof = new FenceProof
           {
               Device = level.FencingLevel.Devices[0].Device,
               Time = now.ToTimestamp(),
               Duration = now.ToTimestamp() - request.Value.Time,
           }
           from change in new[]
           {
               Tables.FenceResults.Put(
                   node,
                   new FenceResultRecord { RequestId = request.Value.Id, Proof = proof, Time = proof.Time }),
               Tables.FenceRequests.Delete(node),
               Tables.InFlightFencings.Delete(node),
           }
           select change,
    ];

    /// <summary>Waits until the node is surely reset; answers whether it is, or why that cannot be said.</summary>
    public async Task<ShootResponse> WaitAsync(
        string node, string device, bool powerOn, LeaderToken leader, CancellationToken ct)
    {
        // A node that its watchdog has reset starts by itself.
        if (powerOn)
        {
            return new ShootResponse { Succeeded = true };
        }

        if (IsSuspended(tracker.Current, node))
        {
            await Task.Delay(ResumptionTime, time, ct);
        }

        var snapshot = tracker.Current;
        // One of two is kept alive by a lease too. Its reset ends the quorum, and this wait with it; the takeover has
        // the proof then.
        var isPair = quorum.IsNeeded(node)
            && (snapshot.Arbiter.Use != ArbiterUse.Unspecified || ArbiterPolicy.DeviceOf(snapshot)?.Name() == device);
        if (isPair && snapshot.Arbiter.Use != ArbiterUse.InUse)
        {
            return Failure("the arbiter is not in use");
        }

        for (var attempt = 0; attempt < RevocationsMax; attempt++)
        {
            if (snapshot.Reports.GetValueOrDefault(node) is not { Watchdog: { } watchdog } report)
            {
                return Failure(IsSuspended(snapshot, node)
                    ? $"{node} was lost in maintenance, during which its watchdog does not reset it"
                    : WatchdogTrust.Failure(snapshot, node) ?? $"{node} has reported no armed watchdog");
            }

            if (WatchdogTrust.Flaw(snapshot, device, node) is { } flaw)
            {
                return Failure(flaw);
            }

            if (await RevokeGrantAsync(snapshot, node, leader, ct))
            {
                // From here, by this node's own clock: whatever was granted, was granted before.
                var wait = WatchdogTiming.SureAfter(watchdog.Grant.ToTimeSpan(), WatchdogTiming.ResetBound(watchdog));
                return await AwaitFailureAsync(node, wait, ct) is { } failure ? Failure(failure)
                    : isPair ? Failure($"the watchdog of {node} has not reset it")
                    : MayHaveDisarmed(report, tracker.Current.Reports.GetValueOrDefault(node))
                        ? Failure($"the core of {node} was stopped meanwhile, and may have disarmed its watchdog")
                    : new ShootResponse { Succeeded = true };
            }

            snapshot = await tracker.WaitForAsync(snapshot.Revision + 1, ct);
        }

        return Failure($"the grant of {node} was not revoked: its report keeps changing, or this node no longer leads");
    }

    /// <summary>A core that reports no device timeout disarms its watchdog even after its grant was revoked.</summary>
    public static bool MayHaveDisarmed(NodeReport atRevocation, NodeReport? now) =>
        atRevocation.Watchdog.DeviceTimeout is null && now is { Watchdog: null } && now.BootId == atRevocation.BootId;

    /// <summary>Waits for a time, unless the node reports meanwhile that its watchdog fails.</summary>
    private async Task<string?> AwaitFailureAsync(string node, TimeSpan wait, CancellationToken ct)
    {
        using var over = new CancellationTokenSource(wait, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct, over.Token);
        try
        {
            var failed = await tracker.WaitUntilAsync(now => WatchdogTrust.Failure(now, node) is not null, limit.Token);
            return WatchdogTrust.Failure(failed, node);
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return null;
        }
    }

    /// <summary>
    /// Grants compare the member's record: an unclean one gets none. The write compares the node's report, so either it
    /// fails, or a core that withdraws its watchdog from the report sees it and leaves the watchdog armed.
    /// </summary>
    private async Task<bool> RevokeGrantAsync(
        ClusterSnapshot snapshot, string node, LeaderToken leader, CancellationToken ct)
    {
        var member = GrantRenewer.IsRevoked(snapshot, node)
            ? snapshot.Members[node]
            : new MemberTransition(MemberEvent.Lost, "its watchdog is to reset it")
                .Apply(snapshot.Members.GetValueOrDefault(node), time.GetUtcNow());

        // Written also when it is unclean already: what an earlier leader wrote may still be on its way here.
        var revocation = new Transaction().If(leader.Comparison, Tables.Reports.NotAfter(node, snapshot.Revision))
            .Put(Tables.Members, node, member);
        return await writer.CommitAndWaitAsync(revocation, ct) is not null;
    }

    private static ShootResponse Failure(string reason) => new() { Reason = reason };

    private static bool IsSuspended(ClusterSnapshot snapshot, string node) =>
        snapshot.Reports.GetValueOrDefault(node) is { WatchdogSuspension: > 0 };
}
