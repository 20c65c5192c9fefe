using Microkernel.Api.Planning;
using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.Model.Verdicts;
using Microkernel.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using ShortfallCause = Microkernel.Scheduling.Plans.ShortfallCause;

namespace Microkernel.Api.Waiting;

/// <summary>Judges one wait by one observation. Only what the change touches counts. Pure.</summary>
internal sealed class GoalJudge(WaitRequest goal, Observation now)
{
    /// <summary>How long a service may stay down while agents have yet to report where it can run.</summary>
    private static readonly TimeSpan ScoreTimeout = TimeSpan.FromMinutes(1);

    private readonly GetStatusResponse _status = now.Status;

    /// <summary>What the goal is about, what follows that, and what has been interrupted to go along.</summary>
    private HashSet<string> Touched => field ??= Reachable.From(
        Subjects().Select(one => one.Name),
        name => now.Links.Followers[name].Concat(now.Links.Leaders[name].Where(IsInterrupted)));

    /// <summary>What is to serve, and all that it needs.</summary>
    private HashSet<string> Needed => field ??= Reachable.From(
        goal.Resources?.ToServe(_status).Select(one => one.Name) ?? [], now.Snapshot.DependenciesOf);

    private List<ResourceStatus> Interrupted =>
        field ??= [.. _status.Of(Touched).Where(one => one.Managed && IsInterrupted(one.Name))];

    public WaitResponse Judge()
    {
        // A host that shuts down must not wait for a plan that its core cannot make.
        if (now.Plan is null || _status.Revision < goal.Revision)
        {
            return TargetState.WithoutPlan(goal, _status);
        }

        var answer = TargetState.Read(goal, _status);
        var next = now.Outlook.Plan.Actions.Where(action => Touched.Contains(Model.Outlook.ResourceOf(action.Resource)))
            .Select(action => $"{action.Operation} of {action.Resource} on {action.Node} is due").FirstOrDefault();
        answer.Activity = answer.Unlimited ? answer.Activity : next ?? "";
        if (Crashes() is [var crash, ..] crashes)
        {
            answer.Obstacles.Add(crashes);
            answer.Missing = crash;
            answer.Stuck = true;
        }
        else if (!answer.InTargetState)
        {
            AddObstacles(answer, isBusy: next is not null);
        }
        else if (_status.Quorate)
        {
            AddConsequences(answer, next);
        }

        return TargetState.Conclude(answer, goal, _status);
    }

    /// <summary>A service that crashes after its start is no success, even if it runs again by now.</summary>
    private List<string> Crashes() =>
    [
        .. from resource in goal.Resources?.ToServe(_status).Union(goal.TouchesAll ? Interrupted : []) ?? []
           where !resource.Disabled
           from crash in now.CrashesOf(resource.Name, goal.Revision)
           select crash,
    ];

    private void AddObstacles(WaitResponse answer, bool isBusy)
    {
        var obstacles = new GoalObstacles(now.Outlook);
        if (obstacles.Of(goal) is not [_, ..] found)
        {
            return;
        }

        // A resource goes back if something that must run with it fails on the destination.
        var isMove = goal.Resources?.IsMove() == true;
        answer.Obstacles.Add(found.Union(isMove ? Interrupted.SelectMany(GoalObstacles.FailuresOf) : []));
        // A host hands over all that it can before its wait fails.
        answer.Stuck = obstacles.AreFinal(goal) && !(goal.Nodes is not null && isBusy) && !AwaitsVolume();
    }

    private void AddConsequences(WaitResponse answer, string? next)
    {
        var down = Interrupted.FindAll(IsDownUnasked);
        var lasting = down.FindAll(one => !now.Outlook.ActionsOf(one.Name).Any() && !IsUnderWay(one));
        var cancelled = NotRestarted().Concat(NotReloaded()).ToList();
        answer.Obstacles.Add(lasting.Select(Describe).Concat(cancelled));
        answer.Stuck = next is null && (cancelled.Count > 0 || lasting.Exists(StaysDown));
        answer.Missing = next ?? down.Select(Describe).Concat(cancelled).Concat(OnProbation())
            .Concat(Reloading().Where(one => one.ReloadDue).Select(one => $"{one.Name} has yet to read its Files"))
            .FirstOrDefault()
            ?? (goal.Replicated ? MissingCopy() : null) ?? "";
    }

    /// <summary>The plan does not show what a node does by itself.</summary>
    private static bool IsUnderWay(ResourceStatus resource) =>
        resource.State is RunState.Stopping or RunState.Starting || resource.AwaitsCheck();

    private IEnumerable<ResourceStatus> Subjects() => goal switch
    {
        { TouchesAll: true } => _status.Resources,
        { Nodes: { } nodes } => _status.Resources.Where(one => now.ActorsOn(one.Name, goal.Revision)
            .Concat(now.Outlook.ActionsOf(one.Name).Select(action => action.Node)).Any(nodes.Includes)),
        _ => _status.Of(goal.Storage?.Names() ?? goal.Resources.Names),
    };

    private bool IsInterrupted(string resource) =>
        now.InterruptionsOf(resource, goal.Revision).Any() || FailsToReturn(resource);

    /// <summary>A node that returns answers for what its drain has stopped.</summary>
    private bool FailsToReturn(string resource) => goal.Nodes is { } nodes && !nodes.Target.Empties()
        && now.InterruptionsOf(resource, revision: 1).Intersect(now.FailuresOf(resource, goal.Revision))
            .Any(nodes.Includes);

    /// <summary>Admission has announced or refused the stops for a drained host and for lack of room.</summary>
    private bool IsDownUnasked(ResourceStatus resource) =>
        now.Plan!.Demands.GetValueOrDefault(resource.Name)?.Shortfall?.Cause switch
        {
            ShortfallCause.Disabled or ShortfallCause.Reserved or ShortfallCause.Drained or ShortfallCause.NoRoom =>
                false,
            ShortfallCause.FailedThere => !resource.Verdict.Availability.Serves(),
            _ => resource is { Verdict.Availability: Availability.Down } or { State: RunState.Unclean },
        };

    private bool StaysDown(ResourceStatus resource) => now.Outlook.KnowsWhereToRun
        || (now.Outlook.KnowsWhatRuns && resource.Failures.Any(last => EndsTheWait(last, resource)))
        || now.IdleFor.GetValueOrDefault(resource.Name) > ScoreTimeout;

    /// <summary>After a failed start, a copy that runs on another node may still get a score and be promoted.</summary>
    private static bool EndsTheWait(ResourceFailure failure, ResourceStatus resource) => failure.Operation switch
    {
        "start" => !resource.Instances.Any(copy => copy.State == RunState.Started && copy.Node != failure.Node),
        "promote" => true,
        _ => false,
    };

    private string Describe(ResourceStatus resource) =>
        resource.Failures.FirstOrDefault(last => last.Operation == "start") is { } failure
            ? $"{resource.Name} did not come back: its start failed on {failure.Node}: {failure.Reason}"
            : now.Outlook.WhyNowhere(resource.Name) ?? $"{resource.Name} is down: {resource.Verdict.Reason}";

    private IEnumerable<string> OnProbation() => Interrupted
        .Where(one => ResourceTargets.IsOnProbation(one, _status) || one.AwaitsCheck())
        .Select(one => $"{one.Name} has only just started");

    private IEnumerable<string> NotRestarted() =>
        from resource in goal.Resources?.Target == ResourceTarget.Restarted ? goal.Resources.ToServe(_status) : []
        where !now.ActorsOn(resource.Name, goal.Revision).Any()
        select $"{resource.Name} has not stopped: the request was cancelled";

    private IEnumerable<string> NotReloaded() => Reloading().Where(one => one.ReloadFailure.Length > 0)
        .Select(one => $"{one.Name} has not read its Files on {one.Node}: {one.ReloadFailure}");

    /// <summary>The instances that have not read a File which this change has written.</summary>
    private IEnumerable<InstanceStatus> Reloading() => _status.Resources.SelectMany(one => one.Instances)
        .Where(one => goal.Resources is not null && one.ChangedFiles.Any(IsWritten));

    private bool IsWritten(string name) => now.Snapshot.Find(Kind.File, name) is { } file
        && (file.Metadata.Revision == goal.Revision
            || now.Snapshot.Find(Kind.Secret, file.File.Secret?.Secret ?? "")?.Metadata.Revision == goal.Revision);

    /// <summary>The plan has no start for what needs a volume until that volume has been filled.</summary>
    private bool AwaitsVolume() => _status.Of(Needed).All(one => one is { Disabled: false, Failures: [] })
        && NeededVolumes().Any(volume => CompleteCopiesOf(volume) < volume.Nodes.Count
            && !_status.Problems.Any(one => one.Code == "MK-VOLUME-INCOMPLETE" && one.About.Name == volume.Name));

    private string? MissingCopy() => NeededVolumes().Where(volume => CompleteCopiesOf(volume) < 2)
        .Select(volume => $"{volume.Name} is not complete on both hosts").FirstOrDefault();

    private IEnumerable<ResourceStatus> NeededVolumes() =>
        _status.Of(Needed).Where(one => now.Snapshot.Agents.Has(one.Agent, traits => traits.ReportsCopies));

    private int CompleteCopiesOf(ResourceStatus volume) => _status.Nodes.Count(node =>
        node.State == NodeState.Online && node.Volumes.GetValueOrDefault(volume.Name) is { Complete: true });
}
