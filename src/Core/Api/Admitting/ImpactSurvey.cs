using Microkernel.Api.Impacts;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.State;
using Microkernel.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using MemberState = Microkernel.Node.V1.MemberState;

namespace Microkernel.Api.Admitting;

/// <summary>Finds the impacts of a change after asking the nodes and sidecars that it counts on.</summary>
internal sealed class ImpactSurvey(
    NodeSurvey nodes, IHostChecks hosts, IEnumerable<IObstacleSource> sources, ClusterTracker tracker,
    TimeProvider time)
{
    /// <summary>Each starts a program, and a command waits for all of them.</summary>
    private const int OwnChecksMax = 20;

    /// <summary>Drivers check their hosts each second, and their report has to reach the store.</summary>
    private static readonly TimeSpan ReportDelay = TimeSpan.FromSeconds(2);

    public async Task<List<Impact>> FindAsync(Change change, PlanComparison plans, CancellationToken ct)
    {
        var online = change.Before.Members.Where(one => one.Value.State == MemberState.Online).Select(one => one.Key);
        var answers = await change.Answers.Value;
        var findings = new Findings(change.Before)
        {
            Silent = [.. online.Except(answers.Keys)],
            MissingAgents = await MissingAgentsAsync(plans, [.. answers.Keys], ct),
            Objections = await ObjectionsAsync(plans, ct),
        };
        var impacts = new ImpactFinder(plans, findings).Find();
        return impacts.Exists(one => one.Cause == ImpactCause.TakeoverObstacle)
            ? new ImpactFinder(plans, findings with { Reported = await RecheckAsync(change.Before, ct) }).Find()
            : impacts;
    }

    private async Task<List<(string Node, string Agent)>> MissingAgentsAsync(
        PlanComparison plans, List<string> answering, CancellationToken ct)
    {
        var moves = (
            from end in plans.Interruptions.Where(one => !one.IsOfRole)
            from start in plans.ArrivalsAfter(end)
            let agent = plans.After.DeclarationOf(end.Instance)?.Resource.Agent
            where agent is not null && start.Node != end.Node && answering.Contains(start.Node)
            group end.Node by (start.Node, Agent: agent)).ToList();

        // A driver that describes none of its agents reports this one missing where it runs, too.
        var lacks = await Task.WhenAll(moves.Select(async origins =>
            await nodes.LacksAsync(origins.Key.Node, origins.Key.Agent, ct)
            && !await nodes.LacksAsync(origins.First(), origins.Key.Agent, ct)));
        return [.. moves.Where((_, index) => lacks[index]).Select(origins => origins.Key)];
    }

    /// <summary>
    /// The drill examines no drained or banned node, and no edit that waits for the end of a maintenance. So the agents
    /// are asked before services return or restart.
    /// </summary>
    private async Task<List<TakeoverObstacle>> ObjectionsAsync(PlanComparison plans, CancellationToken ct)
    {
        var endsLocation = plans.Before.OfKind(Kind.Location).Except(plans.After.OfKind(Kind.Location)).Any();
        var returns =
            from end in plans.Interruptions.Where(one => !one.IsOfRole)
            from start in plans.ArrivalsAfter(end)
            where start.Node == end.Node ? WasEditedWhileHeld(end) : plans.Before.IsDrained(start.Node) || endsLocation
            select (end.Resource, From: end.Node, To: start.Node);
        var found = await Task.WhenAll(returns.Take(OwnChecksMax).Select(async move =>
            await hosts.ObjectionAsync(move.To, move.Resource, ct) is [_, ..] reason
            && (move.From == move.To || await hosts.ObjectionAsync(move.From, move.Resource, ct) is "")
                ? new TakeoverObstacle { Resource = move.Resource, Node = move.To, Code = "MK-DRILL", Reason = reason }
                : null));
        return [.. found.OfType<TakeoverObstacle>()];

        // The hosts check the stored definition, which says nothing about one that this change brings.
        bool WasEditedWhileHeld(Interruption end) => !plans.Before.IsManagedOn(end.Instance, end.Node)
            && plans.Before.DeclarationOf(end.Instance) is { } old
            && plans.After.DeclarationOf(end.Instance) is { } next
            && plans.Before.FingerprintOf(old) == plans.After.FingerprintOf(next);
    }

    /// <summary>A repair counts at once.</summary>
    private async Task<ClusterSnapshot> RecheckAsync(ClusterSnapshot known, CancellationToken ct)
    {
        var reports = NodeAttributes.Obstacles(known).Any() ? Task.Delay(ReportDelay, time, ct) : Task.CompletedTask;
        foreach (var source in sources)
        {
            if (await source.FindAsync(ct) is { } found)
            {
                known = known with { Obstacles = known.Obstacles.SetItem(source.Name, found) };
            }
        }

        await reports;
        return known with { Attributes = tracker.Current.Attributes };
    }
}
