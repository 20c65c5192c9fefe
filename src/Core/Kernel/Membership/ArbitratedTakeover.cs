using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Consensus;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.V1;
using FenceProof = Microkernel.Raft.V1.FenceProof;
using FenceProofKind = Microkernel.Raft.V1.FenceProofKind;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// The takeovers in which one of two nodes continues alone because their arbiter allows it (ADR 0026).
/// </summary>
internal sealed class ArbitratedTakeover(
    IRaftMember raft, IQuorum quorum, ArbiterLease lease, ArbiterClient arbiter, ClusterTracker tracker,
    MemberDirectory members,
    NodeIdentity self, EventRecorder events, TimeProvider time)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// How long it is until the other's watchdog has surely fired; null where this node has not claimed the lease.
    /// </summary>
    public TimeSpan? TimeLeft => Countdown()?.Left;

    /// <summary>
    /// Waits until the other has been without a grant and without the lease for long enough, and takes over.
    /// </summary>
    /// <param name="isWanted">Whether the other is still lost.</param>
    /// <param name="ct">Ends the wait, but no takeover that has begun.</param>
    /// <returns>Whether it has taken over.</returns>
    public async Task<bool> OutlastWatchdogAsync(Func<bool> isWanted, CancellationToken ct)
    {
        while (!ct.IsCancellationRequested && isWanted() && Countdown() is { } wait)
        {
            if (wait.Left > TimeSpan.Zero)
            {
                await Task.Delay(PollInterval, time, ct).Ended();
                continue;
            }
            await lease.GoAloneAsync(wait.Held, CancellationToken.None);
            await TakeOverAsync(wait.Exchanges, "whose watchdog has reset it");
            return true;
        }
        return false;
    }

    /// <summary>
    /// Lets a sole voter lead after a boot, unless the other was recovered meanwhile. Answers why not; null when it
    /// leads.
    /// </summary>
    public async Task<string?> ResumeAsync(CancellationToken ct)
    {
        if (quorum.Pair is not { } pair || ArbiterPolicy.DeviceOf(tracker.Current) is null)
        {
            return null;
        }

        try
        {
            var current = await arbiter.ReadAsync(pair, ct);
            if (ArbiterPolicy.AgainstHistory(current.Record, tracker.Current.Arbiter, self.Node) is { } objection)
            {
                return objection;
            }

            await TakeOverAsync(quorum.Exchanges, "which has not run since, by the arbiter's record");
            return null;
        }
        catch (RpcException e) when (!ct.IsCancellationRequested)
        {
            return $"the arbiter does not answer: {e.Reason()}";
        }
        catch (Exception e) when (e is InvalidMembershipChangeException or ProposalException)
        {
            return e.Message;
        }
    }

    /// <summary>
    /// Before a recovery, keeps the other from starting by itself. An operator's word holds also where that fails.
    /// </summary>
    public async Task RecordRecoveryAsync(string other)
    {
        if (ArbiterPolicy.DeviceOf(tracker.Current) is not { } device)
        {
            return;
        }

        // This node may have no vote.
        var pair = new NodePair(other, raft.Status.Id < members.Get(other).Id ? 0U : 1U, BothVote: false);
        try
        {
            while (await arbiter.ReadAsync(pair, CancellationToken.None) is { Record.Token: not 0 } current &&
                await arbiter.GoAloneAsync(pair, current, CancellationToken.None) is null)
            {
                await Task.Delay(PollInterval, time);
            }
        }
        catch (RpcException e)
        {
            events.Record(EventFactory.About("FenceDevice", device.Name(), "RecoveryNotRecorded", Severity.Critical,
                $"arbiter {device.Name()} does not know of this recovery ({e.Reason()}): keep {other} off until MK-ARBITER is gone"));
        }
    }

    private (TimeSpan Left, ulong Exchanges, TimeSpan Held)? Countdown()
    {
        var snapshot = tracker.Current;
        if (lease.HeldFor is not { } heldFor || snapshot.Arbiter is not { Use: Node.V1.ArbiterUse.InUse } state
            || WatchdogTrust.Failure(snapshot, quorum.Pair?.Other ?? "") is not null)
        {
            return null;
        }

        var (exchanges, silence) = lease.Silence();
        var other = snapshot.Reports.GetValueOrDefault(quorum.Pair?.Other ?? "");
        var bound = WatchdogTiming.ResetBound(state, other?.Watchdog);
        var held = WatchdogTiming.SureAfter(TimeSpan.Zero, bound);
        TimeSpan[] left = [held - heldFor, WatchdogTiming.SureAfter(ArbiterPolicy.Lease, bound) - silence];
        return (left.Max(), exchanges, held);
    }

    private async Task TakeOverAsync(ulong exchanges, string why)
    {
        var other = quorum.Pair?.Other ?? "";
        var device = ArbiterPolicy.DeviceOf(tracker.Current)?.Name() ?? "";
        var proof = new FenceProof
        {
            Kind = FenceProofKind.Arbiter,
            ConfirmedBy = device,
            ConfirmedAt = time.GetUtcNow().ToTimestamp(),
            Exchanges = exchanges,
        };
        await raft.TakeOverAsync(members.Find(other)?.Id ?? 0, proof, CancellationToken.None);
        events.Record(EventFactory.About(
            "Cluster", "cluster", "TookOver", Severity.Warning, $"{self.Node} continues without {other}, {why}",
            ("by", device)));
    }
}
