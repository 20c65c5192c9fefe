using Microkernel.Model;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Impacts;

/// <summary>Finds what a change does to running services, beyond what would happen anyway (ADR 0072). Pure.</summary>
internal sealed class ImpactFinder(PlanComparison change, Findings findings)
{
    private readonly LostPlaces _places = new(change);
    private readonly BlockedActions _actions = new(change, findings);
    private readonly BlockedTakeovers _takeovers = new(change, findings);
    private readonly Lazy<bool> _editsResources = new(() => change.After.OfKind(Kind.Resource).Any(next =>
        change.Before.Find(Kind.Resource, next.Name()) is { } old
        && change.Before.FingerprintOf(old) != change.After.FingerprintOf(next)));

    public List<Impact> Find() =>
        [.. change.Interruptions.SelectMany(Of).OfType<Impact>().DistinctBy(one => (one.Resource, one.Cause))];

    private Impact?[] Of(Interruption end)
    {
        var stays = change.IsUp(end) ? IfNew(_actions.OfStop(end)) : null;
        if (change.ShortfallOf(end) is not { } shortfall)
        {
            return [stays, IfNew(_actions.OfStart(end) ?? _takeovers.Of(end) ?? RestartOf(end))];
        }

        var lost = _places.Of(end, shortfall);
        if (lost is { Cause: ImpactCause.ReplicaNotReady or ImpactCause.FailedThere })
        {
            lost = _takeovers.Explain(end) ?? lost;
        }

        return [stays, lost is { Cause: ImpactCause.Requested } || !change.IsLostAnyway(end) ? lost : null];

        Impact? IfNew(Impact? impact) => impact is null || change.HappensAnyway(end) ? null : impact;
    }

    private Impact? RestartOf(Interruption end)
    {
        var agent = change.After.Find(Kind.Resource, end.Resource)?.Resource.Agent;
        if (agent is null || !change.After.Agents.Of(agent).RestartNeedsConsent || !_editsResources.Value
            || end.IsOfRole || !change.IsUp(end) || change.ActionsOf(end.Resource, ActionKind.MigrateTo).Any())
        {
            return null;
        }

        var defers = change.After.Agents.Has(agent, traits => traits.DefersParameters);
        return end.Has(ImpactEffect.Restarts, ImpactCause.Edited, $"Stop it first with 'mkctl disable {end.Resource}'"
            + (defers ? ", or set next.PARAMETER for its next start" : ""));
    }
}
