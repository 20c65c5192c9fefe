using Microkernel.Model;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Impacts;

/// <summary>
/// Describes a service that a change leaves without a node. Only <see cref="Consent"/> makes that acceptable: the other
/// causes explain a refusal. Pure.
/// </summary>
internal sealed class LostPlaces(PlanComparison change)
{
    private readonly Consent _consent = new(change.Before, change.After);
    private readonly bool _takesLastHost = Drains.TakesLastHost(change.Before, change.After);
    private readonly Lazy<bool> _resizes = new(() => ExpectedNeeds.Of(change.Before, change.After).Any());

    public Impact Of(Interruption end, Shortfall shortfall)
    {
        var cause = _consent.AsksToStop(end, shortfall) || IsPartOfDisabledDatabase(end, shortfall)
            ? ImpactCause.Requested
            : _consent.DrainsOnlyHost(end) ? ImpactCause.Pinned
            : CauseOf(end, shortfall);
        if (_takesLastHost && cause is not (ImpactCause.Requested or ImpactCause.Pinned))
        {
            return end.Lasts(
                ImpactCause.NodeUnavailable,
                "no other node can run resources now. Bring one back first, shut all down with 'mkctl cluster stop'");
        }

        var obstacle = change.Plan.Demands.GetValueOrDefault(shortfall.Resource)?.Obstacle is { Length: > 0 } text
            ? text
            : "it is not to have that role";
        var through = shortfall.Resource == end.Resource ? "" : $"{shortfall.Resource} is needed, and ";
        return end.Lasts(cause, $"{through}{obstacle}{AdviceFor(cause, shortfall, obstacle)}");
    }

    private ImpactCause CauseOf(Interruption end, Shortfall shortfall) => shortfall.Cause switch
    {
        ShortfallCause.Disabled when shortfall.Resource != end.Resource && WasEnabled(shortfall.Resource) =>
            ImpactCause.Dependent,
        ShortfallCause.Drained or ShortfallCause.NodeUnavailable or ShortfallCause.NotKnown
            or ShortfallCause.Reserved => ImpactCause.NodeUnavailable,
        ShortfallCause.NoRoom => _resizes.Value ? ImpactCause.Outgrown : ImpactCause.NoRoom,
        ShortfallCause.ReplicaNotReady => ImpactCause.ReplicaNotReady,
        ShortfallCause.FailedThere => ImpactCause.FailedThere,
        ShortfallCause.NodeLost => ImpactCause.NodeLost,
        _ => ImpactCause.Constrained,
    };

    private static string AdviceFor(ImpactCause cause, Shortfall shortfall, string said) => cause switch
    {
        ImpactCause.Requested or ImpactCause.Pinned => "",
        ImpactCause.Dependent => ". Disable them together",
        ImpactCause.NoRoom or ImpactCause.Outgrown => ". Ask for less, or make room first",
        ImpactCause.ReplicaNotReady => ". Wait until it is in sync",
        ImpactCause.FailedThere => ". Fix that first and run 'mkctl cleanup'",
        ImpactCause.NodeLost => ". Wait for that node, confirm that it is off with 'mkctl fence confirm'",
        _ when shortfall.Cause == ShortfallCause.NotKnown => ". Repeat when all nodes have joined",
        _ when shortfall is { Cause: ShortfallCause.Drained, Constraints: var names }
            && names.FirstOrDefault(one => !said.Contains(one, StringComparison.Ordinal)) is { } constraint =>
            $", and {constraint} rules out another node. Fix that first",
        _ => ". Fix that first",
    };

    private bool IsPartOfDisabledDatabase(Interruption end, Shortfall shortfall) =>
        shortfall.Cause == ShortfallCause.Disabled && DatabaseOf(end.Resource) is { } database
        && database == DatabaseOf(shortfall.Resource);

    private string? DatabaseOf(string resource) => change.After.Find(Kind.Resource, resource) is { } part
        ? Databases.Of(part, other => change.After.Find(Kind.Resource, other))?.Name
        : null;

    private bool WasEnabled(string resource) =>
        change.Before.Find(Kind.Resource, resource) is { } old && !change.Before.IsDisabled(old);
}
