using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Scheduling;
using static Microkernel.Kernel.Claiming.ClaimEvent;
using Outcome = Microkernel.Driver.V1.Outcome;

namespace Microkernel.Kernel.Claiming;

/// <summary>
/// The table of claims: which event releases which (ADR 0043). A fence proof and the end of a boot are not in it,
/// because they end every claim without a write; see <see cref="Claims.IsHeld"/>. Pure.
/// </summary>
internal static class ClaimRules
{
    private static readonly Dictionary<ClaimState, Rule> Table = new()
    {
        [ClaimState.Unprobed] = new(KeepsDefinition: false, [Stopped, NotFound, NotFoundUnmanaged, NeverBegan]),
        [ClaimState.Started] = new(KeepsDefinition: true, [Stopped, NotFound, Confirmed, NeverBegan]),
        [ClaimState.Failed] = new(KeepsDefinition: true, [Stopped, Confirmed]),
        [ClaimState.Unconfirmed] = new(KeepsDefinition: true, [Stopped, NotFound, Confirmed]),
        [ClaimState.Unbound] = new(KeepsDefinition: false, [Stopped, NotFound, Confirmed]),
        [ClaimState.Refused] = new(KeepsDefinition: false, [Stopped, NotFound, Confirmed, Deleted]),
        [ClaimState.Reserved] = new(KeepsDefinition: true, [Stopped, NotFound]),
        [ClaimState.Tested] = new(KeepsDefinition: true, [Stopped, NotFound]),
    };

    /// <summary>The claim of a record, provided that its boot has not ended.</summary>
    public static ClaimState StateOf(ResourceRecord record) => record switch
    {
        _ when !Claims.IsMade(record) => ClaimState.None,
        { Unconfirmed: true, State: RecordedState.StopFailed } when IsRefusal(record.LastFailure) => ClaimState.Refused,
        { Unconfirmed: true, State: RecordedState.StopFailed or RecordedState.Unspecified } => ClaimState.Unbound,
        { Unconfirmed: true } => ClaimState.Unconfirmed,
        _ when record.NeedsStop || HasFailedUnderManagement(record) => ClaimState.Failed,
        { Kept: KeptClaim.Tested } when !ActiveState.IsPossible(record) => ClaimState.Tested,
        _ when !ActiveState.IsPossible(record) => ClaimState.Reserved,
        { Agent: "" } => ClaimState.Unprobed,
        _ => ClaimState.Started,
    };

    /// <summary>Whether nothing of a record's claim is left after an event in the given boot of its node.</summary>
    public static bool IsReleasedBy(ClaimEvent happened, ResourceRecord record, string bootId) =>
        StaleRecordFilter.IsOfOtherBoot(record, bootId)
        || !Table.TryGetValue(StateOf(record), out var rule) || rule.ReleasedBy.Contains(happened);

    /// <summary>
    /// Whether a failed claim outlasts a change of its record that may forget the failure, such as a cleanup. A start
    /// that the agent has refused has left nothing to stop.
    /// </summary>
    public static bool StillNeedsStop(ResourceRecord before, ResourceRecord after, string bootId) =>
        !IsReleasedBy(NotFound, before, bootId) && Claims.IsMade(after) && after.State != RecordedState.Started
        && !(before.LastFailure is { Operation: "start" } && IsRefusal(before.LastFailure));

    /// <summary>Whether the agent is called with what is declared now, instead of the claim's definition.</summary>
    public static bool FollowsDeclaration(ResourceRecord record) =>
        record.Agent.Length > 0 && Table.GetValueOrDefault(StateOf(record)) is { KeepsDefinition: false };

    /// <summary>What stays claimed after a probe or a monitor outside of management, whatever it saw.</summary>
    public static KeptClaim Kept(ResourceRecord before, ResourceRecord seen, string bootId)
    {
        if (IsReleasedBy(NotFoundUnmanaged, before, bootId))
        {
            return KeptClaim.Unspecified;
        }

        if (Claims.IncludesRole(before) && !seen.Promoted)
        {
            return KeptClaim.Promoted;
        }

        return seen.State == RecordedState.Stopped ? KeptClaim.Active : KeptClaim.Unspecified;
    }

    /// <summary>Throws if a record that is about to be written gives up more than the table allows.</summary>
    public static void AssertChange(ResourceRecord before, ClaimEvent happened, ResourceRecord after, string bootId)
    {
        Invariant.Holds(
            Claims.IsMade(after) || IsReleasedBy(happened, before, bootId), "only the table's events release a claim");
        Invariant.Holds(Claims.IsMade(after) || !Claims.IncludesRole(after), "a role is part of a claim");
    }

    /// <summary>Throws unless the record with which an action begins claims all that it can lead to.</summary>
    public static void AssertBeginning(Order action, ResourceRecord begun)
    {
        Invariant.Holds(Claims.IsMade(begun), "an action that has begun is a claim");
        Invariant.Holds(action != Order.Promote || Claims.IncludesRole(begun), "a promotion claims the role");
        Invariant.Holds(action != Order.Start || begun.Agent.Length > 0, "a start claims its definition");
    }

    public static bool IsRefusal(OperationFailure? failure) =>
        (Outcome?)failure?.Outcome is Outcome.FailedHere or Outcome.FailedEverywhere;

    /// <summary>A record of 0.1.0 names no boot, so its failure may have ended long ago.</summary>
    private static bool HasFailedUnderManagement(ResourceRecord record) =>
        record is { State: RecordedState.Failed or RecordedState.StopFailed, UnmanagedFinding: "", BootId: not "" }
        && record.LastFailure is { Operation: not "probe" };

    private sealed record Rule(bool KeepsDefinition, ClaimEvent[] ReleasedBy);
}
