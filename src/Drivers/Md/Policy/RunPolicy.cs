using Microkernel.Drivers.Md.Kernel;
using Microkernel.Md.V1;

namespace Microkernel.Drivers.Md.Policy;

/// <summary>One thing to do with an array that runs.</summary>
internal abstract record Step
{
    /// <summary>Store a record, copy it to the legs in sync, and only then unblock failed members.</summary>
    public sealed record Store(ArrayRecord Record, IReadOnlyList<Member> Blocked) : Step;

    /// <summary>Unblock failed members of an array that can acknowledge nothing any more: its writes fail.</summary>
    public sealed record Abandon(IReadOnlyList<Member> Blocked) : Step;

    public sealed record Fail(Member Member) : Step;

    public sealed record Remove(Member Member) : Step;

    /// <summary>Let writes continue that wait for no failure, as the first one.</summary>
    public sealed record Activate : Step;

    /// <summary>Begin to fill the member that was added.</summary>
    public sealed record Recover : Step;

    /// <summary>See whether the disk of a free slot is back.</summary>
    public sealed record Seek(int Slot) : Step;
}

/// <summary>
/// Decides what an array that runs needs next. Pure. It keeps this true: a leg that the record calls current has every
/// write that was acknowledged.
/// </summary>
internal static class RunPolicy
{
    /// <summary>Returns the next step; null for none.</summary>
    /// <param name="record">The record as it was last read or written; an earlier write may yet replace it.</param>
    /// <param name="state">What the kernel has.</param>
    public static Step? Next(ArrayRecord record, ArrayState state)
    {
        var inSync = state.SlotsInSync;
        var blocked = state.Blocked;
        if (inSync.Count < record.Needed())
        {
            return AfterFailure(state);
        }

        // After a failure it is stored even if unchanged: that voids any earlier write that is still under way.
        if (blocked.Count > 0 || !record.Slots(LegState.Current).SequenceEqual(inSync.Order()))
        {
            return new Step.Store(record.WithCurrent(inSync), blocked);
        }

        // Asked to remove a spare that has not failed, md gives it the free slot instead.
        if (state.Members.FirstOrDefault(one => !one.IsFaulty && (one.IsStray || one.Slot is null)) is { } stray)
        {
            return new Step.Fail(stray);
        }

        if (state.IsPending)
        {
            return new Step.Activate();
        }

        // A leg that the array cannot spare stays: it may be back before it is used.
        if (state.Members.FirstOrDefault(one => one is { IsLost: true, IsFaulty: false }
            && (!one.InSync || inSync.Count > record.Needed())) is { } lost)
        {
            return new Step.Fail(lost);
        }

        if (state.Members.FirstOrDefault(one => one.IsFaulty) is { } useless)
        {
            return new Step.Remove(useless);
        }

        return state.SyncAction is not ("idle" or "frozen") || inSync.Count == record.Legs.Count ? null
            : state.Rebuilding is not null ? new Step.Recover()
            : new Step.Seek(Enumerable.Range(0, record.Legs.Count).Except(inSync).First());
    }

    /// <summary>Returns the next step of an array that has too few legs left; null for none.</summary>
    public static Step? AfterFailure(ArrayState state) =>
        // With a partly rebuilt leg md could still acknowledge some writes, which the failed one would lack.
        state.Members.FirstOrDefault(one => one is { InSync: false, IsFaulty: false }) is { } partial
            ? new Step.Fail(partial)
            : state.Blocked.Count > 0 ? new Step.Abandon(state.Blocked)
            : state.IsPending ? new Step.Activate()
            : null;
}
