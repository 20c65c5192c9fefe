using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>Fencing by one of two voters, which has no quorum before it is done.</summary>
internal sealed partial class FencingCoordinator
{
    private const int UnwrittenMax = 20;

    /// <summary>Fencings that failed while the store took nothing.</summary>
    private readonly Queue<FencingRecord> _unwritten = new();

    /// <summary>
    /// Fences the other of two voters, so that this node may continue alone. Nothing is written before that: there is
    /// no quorum. Until all is recorded, nobody else judges or fences the node.
    /// </summary>
    /// <returns>What went wrong; null when this node has taken over.</returns>
    public async Task<string?> FenceToTakeOverAsync(TakeoverRequest request, CancellationToken ct)
    {
        const string Back = "it answers again";
        KernelContext.AssertCurrent();
        var node = request.Node;
        if (!_underWay.Add(node))
        {
            return "it is being fenced already";
        }

        var power = Task.FromResult<Microkernel.V1.Object?>(null);
        var isOver = false;
        try
        {
            events.Record(MembershipEvents.FencingStarted(node, request.Reason));
            var snapshot = tracker.Current;
            if (request.Delay > TimeSpan.Zero)
            {
                await Task.Delay(request.Delay, time, ct);
                if (!request.IsWanted())
                {
                    return Back;
                }
            }
            var began = time.GetTimestamp();
            var record = NewRecord(node, request.Reason);
            var shots = new List<FenceShot>();
            if (request.UsesPower)
            {
                power = levels.TakePowerAsync(
                    snapshot, node, request.Alone, shots, ct, () => !isOver && request.IsWanted());
            }

            var hasOutlasted = await OutlastAsync(request, power, ct);
            isOver = hasOutlasted;
            var level = hasOutlasted ? ArbiterPolicy.LevelOf(snapshot, node, BuiltInDevices.Arbiter) : await power;
            var took = time.GetElapsedTime(began);
            record.Took = Duration.FromTimeSpan(took);
            record.VerifiedOff = level is not null;
            if (power.IsCompleted)
            {
                record.Shots.Add(shots);
            }

            if (level is null)
            {
                return Failed(record, Problems(snapshot, node, record) is { Length: > 0 } said ? said : Back);
            }

            var devices = DevicesOf(level);
            events.Record(MembershipEvents.FencingSucceeded(node, devices, took));
            if (hasOutlasted)
            {
                record.Shots.Add(WatchdogWait(level, record.Took));
            }
            else
            {
                await request.TakeOver(devices);
            }

            await RecordProofAsync(node, null, level, took, ct);
            await PowerOnAsync(snapshot, node, level, request.Alone, record, ct);
            metrics.Ended(record);
            await RecordAsync(record, ct);
            return null;
        }
        finally
        {
            // A board that gets its power back may yet carry out what it was asked: the node is not let in before that
            // is over.
            isOver = true;
            await power.Ended();
            _underWay.Remove(node);
        }
    }

    /// <summary>
    /// A board without power takes minutes to fail, so the wait for the watchdog runs beside it. The first proof
    /// counts.
    /// </summary>
    private static async Task<bool> OutlastAsync(
        TakeoverRequest request, Task<Microkernel.V1.Object?> power, CancellationToken ct)
    {
        if (request.OutlastWatchdog is not { } outlast)
        {
            return false;
        }

        using var needless = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var waiting = outlast(needless.Token);
        if (await Task.WhenAny(waiting, power) == power && power is { IsCompletedSuccessfully: true, Result: not null })
        {
            needless.Cancel();
        }

        return await waiting;
    }

    private FenceShot WatchdogWait(Microkernel.V1.Object level, Duration took) => new()
    {
        Level = level.FencingLevel.Level,
        Device = DevicesOf(level),
        By = self.Node,
        Action = "off",
        Succeeded = true,
        Took = took,
    };

    private string Failed(FencingRecord record, string problem)
    {
        metrics.Ended(record);
        events.Record(MembershipEvents.FencingFailed(record.Node, problem));
        if (record.Shots.Count > 0)
        {
            _unwritten.Enqueue(record);
        }

        if (_unwritten.Count > UnwrittenMax)
        {
            _unwritten.TryDequeue(out _);
        }

        return problem;
    }

    /// <summary>Records the fencings that failed while there was no quorum.</summary>
    public async Task RecordUnwrittenAsync(CancellationToken ct)
    {
        while (_unwritten.TryDequeue(out var record))
        {
            await RecordAsync(record, ct);
        }
    }

    /// <summary>
    /// Takes over on an operator's confirmation that a node is off, and records it; nobody fences the node meanwhile.
    /// </summary>
    public async Task ConfirmToTakeOverAsync(string node, Func<Task> takeOver)
    {
        KernelContext.AssertCurrent();
        var isHeld = _underWay.Add(node);
        try
        {
            await takeOver();
            await RecordConfirmedAsync(node);
        }
        finally
        {
            if (isHeld)
            {
                _underWay.Remove(node);
            }
        }
    }

    private async Task RecordConfirmedAsync(string node)
    {
        var proof = new FenceProof { Time = time.GetUtcNow().ToTimestamp(), ConfirmedByHand = true };
        var confirmed = MarkOff(node, "an operator confirmed that it is off", proof).Delete(Tables.FenceResults, node);
        await writer.CommitAsync(confirmed, CancellationToken.None);
        var record = NewRecord(node, "an operator had this node continue alone");
        record.VerifiedOff = true;
        record.ConfirmedByHand = true;
        await history.AddAsync(record, CancellationToken.None);
    }
}
