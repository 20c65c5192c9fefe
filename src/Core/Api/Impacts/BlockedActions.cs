using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.V1;
using ActionKind = Microkernel.Scheduling.Plans.ActionKind;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using MemberState = Microkernel.Node.V1.MemberState;
using PlannedAction = Microkernel.Scheduling.Plans.PlannedAction;

namespace Microkernel.Api.Impacts;

/// <summary>Finds the stops and starts of a plan that a node could not carry out, or would hold up. Pure.</summary>
internal sealed class BlockedActions(PlanComparison change, Findings findings)
{
    private readonly ClusterSnapshot _after = change.After;
    private readonly HashSet<Interruption> _ends = [.. change.Interruptions];
    private readonly List<string> _online =
        [.. change.After.Members.Where(one => one.Value.State == MemberState.Online).Select(one => one.Key)];

    public Impact? OfStop(Interruption end) => _online.Contains(end.Node) && HasLostDriver(end.Node, end)
        ? end.Has(
            ImpactEffect.CannotLeave, ImpactCause.DriverMissing,
            $"{end.Node} has no working driver for it, and a failed stop could get that node fenced. Start that driver")
        : null;

    public Impact? OfStart(Interruption end) => change.ArrivalsAfter(end).FirstOrDefault() is { } start
        ? OfFencing(end, start) ?? OfDestination(end, start.Node) ?? OfProbes(end) ?? OfFiles(end, start)
        : OfUnplanned(end);

    /// <summary>What waits for a node that is not being fenced is left out of the plan.</summary>
    private Impact? OfUnplanned(Interruption end)
    {
        var lost = _after.Members.Where(one => one.Value.State is MemberState.Unclean or MemberState.Unspecified)
            .Select(one => one.Key).Where(node => !change.Fences(node)).ToList();
        return lost.Count > 0 && _after.Find(Kind.Resource, end.Resource) is not null && !AnotherCopyStays()
            ? WaitsFor(end, lost[0])
            : null;

        bool AnotherCopyStays() => change.CopiesOf(end.Resource)
            .Any(copy => copy.IsOfRole == end.IsOfRole && _online.Contains(copy.Node) && !_ends.Contains(copy));
    }

    private Impact? OfFencing(Interruption end, PlannedAction start) => (
        from fencing in change.ActionsOf("", ActionKind.Fence)
        where start.After.Contains(fencing.Id) && !change.Fences(fencing.Node)
        select WaitsFor(end, fencing.Node)).FirstOrDefault();

    private Impact? OfDestination(Interruption end, string node)
    {
        if (DefectOf(node, end) is { } found && DefectOf(end.Node, end) is null)
        {
            var (cause, defect) = found;
            return end.Lasts(cause, $"it would move to {node}, which {defect}");
        }

        var agent = AgentOf(end);
        return findings.MissingAgents.Contains((node, agent))
            ? end.Lasts(ImpactCause.DriverMissing, $"it would move to {node}, which lacks {agent}. Install that first")
            : null;
    }

    private Impact? OfProbes(Interruption end) => (
        from node in _online
        let defect = DefectOf(node, end)
        where defect is not null && IsProbedFirst(new(node, end.Instance))
        select end.Lasts(defect.Cause, $"{node} has to be probed first, but {defect.Text}")).FirstOrDefault();

    private bool IsProbedFirst(ResourceOnNode at) =>
        Claims.IsUnknown(_after, at) || (_after.HasOwnMaintenance(at.Node) && Claims.IsLookedFor(_after, at));

    /// <summary>An error of a File that this change replaces says nothing about the new one.</summary>
    private Impact? OfFiles(Interruption end, PlannedAction start) =>
        !end.IsOfRole && LocalFiles.WhyUnfit(_after, start.Node, end.Resource) is { } error
        && _after.FilesOf(end.Resource).All(one => one.File.Equals(change.Before.Find(Kind.File, one.Name())?.File))
            ? end.Lasts(ImpactCause.FailedThere, $"{error}. Fix that first")
            : null;

    private Defect? DefectOf(string node, Interruption end) =>
        findings.Silent.Contains(node) ? new(ImpactCause.NodeLost, "does not respond. Start its core")
        : HasLostDriver(node, end) ? new(ImpactCause.DriverMissing, "has no working driver for it. Start that driver")
        : LateRequests.MayHit(_after, node) ? new(ImpactCause.NodeLost, $"{LateRequests.Reason}. Repeat in a minute")
        : null;

    private bool HasLostDriver(string node, Interruption end) =>
        _after.Reports.GetValueOrDefault(node) is { LostAgentClasses: [_, ..] lost }
        && lost.Contains(AgentClass.Of(AgentOf(end)));

    private string AgentOf(Interruption end) => _after.DeclarationOf(end.Instance)?.Resource.Agent ?? "";

    private static Impact WaitsFor(Interruption end, string node) => end.Lasts(
        ImpactCause.NodeLost, $"it would wait until {node} has returned or is fenced. "
        + $"Repeat then, confirm that it is off with 'mkctl fence confirm {node}'");

    private sealed record Defect(ImpactCause Cause, string Text);
}
