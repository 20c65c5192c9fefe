using Grpc.Core;
using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Patches one host after the other: drill, leave, command, reboot, join, resync.</summary>
internal sealed class PatchSteps(Job job, JobCalls calls) : JobSteps
{
    /// <summary>Above are programs that a signal ended, as the shutdown does to the one that asked for it.</summary>
    private const int ExitCodeMax = 128;

    private static readonly TimeSpan DrillPause = TimeSpan.FromSeconds(3);

    /// <summary>A reboot deletes the command's output, which a client may still be reading.</summary>
    private static readonly TimeSpan RebootPause = TimeSpan.FromSeconds(2);

    private PatchJob Patch => job.Spec.Patch;

    private string Node => job.Node;

    /// <summary>One of two hosts that has left has no vote, and could not take over if the other is lost.</summary>
    private bool KeepsVote => job.Checkpoint.KeepsVote && job.Phase != JobPhase.Rebooting;

    private WaitRequest Emptied => Goal.Of(KeepsVote ? NodeTarget.Standby : NodeTarget.Offline, Node);

    private string InStandby => $"{Node} is in standby; to have it back: mkctl unstandby {Node}. ";

    private string OutOfService => $"{Node} is out of service; to have it back: mkctl node up {Node}. ";

    protected override async Task<JobStep> TakeAsync() => job.Phase switch
    {
        JobPhase.Checking => Check(await calls.StatusAsync()),
        JobPhase.Drilling => await DrillAsync(),
        JobPhase.Leaving or JobPhase.Migrating when job.Checkpoint.Standby
            && await TakeBackIfNeededAsync(await calls.StatusAsync()) is { } needed => needed,
        JobPhase.Leaving => await LeaveAsync(),
        JobPhase.Migrating => await MigrateAsync(),
        JobPhase.Draining => await OnHostAsync(DrainAsync),
        JobPhase.Patching => await OnHostAsync(PatchAsync),
        JobPhase.Rebooting => await OnHostAsync(RebootAsync),
        JobPhase.Joining => await JoinAsync(),
        _ => Unknown,
    };

    /// <summary>A host refuses calls while its drill sidecar is upgraded, or has yet to start after a boot.</summary>
    private async Task<JobStep> OnHostAsync(Func<Task<JobStep>> step)
    {
        try
        {
            return await step();
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.FailedPrecondition)
        {
            return new JobStep.Wait(e.Status.Detail);
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.Unavailable && job.Phase == JobPhase.Rebooting)
        {
            return new JobStep.Wait("it does not answer yet");
        }
    }

    private static string? Unsettled(GetStatusResponse status) => status.Unrest()
        ?? status.Nodes.Where(node => node.Needed.Length > 0).Select(node => $"{node.Name}: {node.Needed}")
            .FirstOrDefault()
        ?? (from resource in status.Resources
            from instance in resource.Instances
            where instance.Progress is not null
            select $"{resource.Name} on {instance.Node}: {instance.Progress.Percent} %, {instance.Progress.Activity}")
            .FirstOrDefault();

    private JobStep Check(GetStatusResponse status)
    {
        if (HasLostItsLeader(job, status) && status.Unrest() is { } unrest)
        {
            return new JobStep.Wait(unrest);
        }

        var order = PatchOrder.Of(status, Patch.Nodes);
        var nodes = (Patch.Nodes.Count > 0 ? Patch.Nodes.Distinct() : order).ToList();
        Patch.Nodes.Clear();
        Patch.Nodes.Add(nodes);
        job.Total = (uint)nodes.Count;
        Describe("", isPatched: false);

        // The next phase waits for a transition. The leader still shows one for a moment after its last action.
        return new GetStatusResponse(status) { Transition = null }.Unrest() is { } problem
            ? new JobStep.Fail($"The cluster is not well: {problem}.")
            : new JobStep.Enter(JobPhase.Drilling);
    }

    private async Task<JobStep> DrillAsync()
    {
        var status = await calls.StatusAsync();
        if (Unsettled(status) is { } reason)
        {
            return new JobStep.Wait(reason);
        }

        var report = await calls.DrillAsync();
        if (DoubtsOf(report) is { } doubts)
        {
            return doubts;
        }

        var done = Node.Length > 0 ? job.Done + 1 : 0;
        var next = Patch.Nodes.ElementAtOrDefault((int)done);
        var loss = report.Losses.FirstOrDefault(one => one.Node == next);
        if (next is not null && loss is null)
        {
            return new JobStep.Wait($"{next} is not online") { Pause = DrillPause };
        }

        Note($"Drill: {report.Summary()}.");
        if (done > 0)
        {
            job.Notes.Add(Absentees(job, status).Select(other =>
                new JobNote { Message = $"{other}: was away while {Node} was patched; see 'mkctl events'." }));
            Note($"{Node}: done.");
        }

        (job.Done, job.Node) = (done, next ?? "");
        if (loss is null)
        {
            return new JobStep.Finish();
        }

        job.Checkpoint = new JobCheckpoint { Moves = { loss.Moves } };
        RememberNodes(job, status);
        RememberFailures(job, status);
        Note($"{Node}: leaves the cluster …");
        Describe($"If {Node} is out of service, 'mkctl node up {Node}' brings it back. ", isPatched: false);
        return new JobStep.Enter(JobPhase.Leaving);
    }

    /// <summary>That programs differ is what patching does. A resync is never allowed.</summary>
    private JobStep? DoubtsOf(DrillReport report)
    {
        var doubts = report.Findings.Where(finding => finding.Weight == DrillWeight.Obstacle
            || finding.Check == DrillCheck.Replica
            || (!Patch.AllowWarnings && finding.Check != DrillCheck.Version)).ToList();
        if (doubts.Count == 0)
        {
            return null;
        }

        var mayAllow = doubts.TrueForAll(doubt => doubt.Weight != DrillWeight.Obstacle)
            ? " With --allow-warnings these do not stop it."
            : "";
        var fail = new JobStep.Fail($"The drill has doubts.{mayAllow}")
        {
            Details = doubts.ConvertAll(doubt => doubt.Message),
        };

        // A host that has just joined is not yet heard on all rings, does not vote, and has no promotion scores.
        var mayHaveJoined = Node.Length > 0 || job.Waiting.Length > 0;
        var mayPass = doubts.Exists(doubt => doubt.Check is DrillCheck.Quorum or DrillCheck.Replica or DrillCheck.Host);
        return mayHaveJoined && mayPass
            ? new JobStep.Wait(doubts[0].Message) { Finally = fail, Pause = DrillPause + report.Took.ToTimeSpan() }
            : fail;
    }

    private async Task<JobStep> LeaveAsync()
    {
        var node = await calls.GetAsync("Node", Node);
        if (!node.Node.Leave)
        {
            node.Node.Leave = true;
            var outlook = await calls.OutlookAsync(new GetPlanRequest { Objects = { node }, Goal = Emptied });

            // A standby has stopped this host's copies, so the other hosts are needed until it returns.
            if ((node.Node.Standby ? outlook.Status.Unrest() : Unsettled(outlook.Status)) is { } reason)
            {
                return new JobStep.Wait(reason);
            }

            if (outlook.Plan.Obstacles.Count > 0)
            {
                return new JobStep.Fail($"Emptying {Node} is not possible now.", JobFailureKind.Refused)
                {
                    Details = outlook.Plan.Obstacles,
                    MustLast = true,
                };
            }

            var isPair = outlook.Status is { Voters: 2, Nodes.Count: 2 };
            if (HasGuests(outlook) || (isPair && !node.Node.Standby))
            {
                job.Checkpoint.Standby |= !node.Node.Standby;
                Describe($"If {Node} is in standby, 'mkctl unstandby {Node}' ends that. ", isPatched: false);
                return new JobStep.Enter(JobPhase.Migrating);
            }

            if (isPair)
            {
                job.Checkpoint.KeepsVote = true;
                Describe(InStandby, isPatched: false);
                return new JobStep.Enter(JobPhase.Draining);
            }

            await calls.SetLeaveAsync(Node, leave: true);
        }

        await EndOwnStandbyAsync();
        Describe(OutOfService, isPatched: false);
        return new JobStep.Enter(JobPhase.Draining);
    }

    /// <summary>After a failed migration, the plan of a leave has a restart in its place.</summary>
    private bool HasGuests(Outlook leave) => leave.Status.Resources.Any(resource => resource.Nodes.Contains(Node)
        && leave.ActionsOf(resource.Name).Select(action => action.Operation)
            .Concat(resource.Failures.Select(failure => failure.Operation)).Contains("migrate_to"));

    /// <summary>A leave restarts a guest whose migration fails, but a standby lets it run.</summary>
    private async Task<JobStep> MigrateAsync()
    {
        var status = await calls.StatusAsync();
        if (NewFailure(job, status.Resources) is { } failure)
        {
            await EndOwnStandbyAsync();
            Describe($"{Node} has not left the cluster. ", isPatched: false);
            return new JobStep.Fail($"While {Node} was emptied, {failure}.");
        }

        if (status.Nodes.Any(node => node.Name == Node && !node.Standby))
        {
            if (Unsettled(status) is { } reason)
            {
                return new JobStep.Wait(reason);
            }

            await calls.SetStandbyAsync(Node, standby: true);
        }

        return await WaitForAsync(Goal.Of(NodeTarget.Standby, Node)) ?? new JobStep.Enter(JobPhase.Leaving);
    }

    private async Task<JobStep?> WaitForAsync(WaitRequest goal) =>
        StepAfter($"Emptying {Node}", await calls.WaitAsync(goal));

    private Task EndOwnStandbyAsync() =>
        job.Checkpoint.Standby ? calls.SetStandbyAsync(Node, standby: false) : Task.CompletedTask;

    private async Task<bool> IsOutAsync() =>
        (await calls.GetAsync("Node", Node)).Node is var node && (KeepsVote ? node.Standby : node.Leave);

    private async Task TakeBackAsync()
    {
        await calls.SetLeaveAsync(Node, leave: false);
        await EndOwnStandbyAsync();
    }

    /// <summary>Names a lost node if the cluster cannot do without both it and this host.</summary>
    private string? LostPeer(GetStatusResponse status) => job.Checkpoint.KeepsVote
        || status.Resources.Any(one => one.Verdict is { Availability: Availability.Down, Transient: false })
            ? status.Nodes.FirstOrDefault(other => other.Name != Node && other.State == NodeState.Offline)?.Name
            : null;

    /// <summary>Ends the job if this host has to stand in for a lost one. No command may be running on it.</summary>
    private async Task<JobStep?> TakeBackIfNeededAsync(GetStatusResponse status)
    {
        if (LostPeer(status) is not { } lost)
        {
            return null;
        }

        var isPatched = job.Phase == JobPhase.Rebooting;
        var state = isPatched ? "is patched and back in service, but has not rebooted" : "was taken back into service";
        await TakeBackAsync();
        Describe($"{Node} {state}. ", isPatched);
        return new JobStep.Fail($"{lost} was lost while {Node} was {(isPatched ? "patched" : "emptied")}.");
    }

    /// <summary>A host whose command has failed is left out of service, unless it is the last.</summary>
    private async Task<JobStep> FailCommandAsync(string message)
    {
        var isLast = job.Checkpoint.KeepsVote && LostPeer(await calls.StatusAsync()) is not null;
        if (KeepsVote && !isLast)
        {
            await calls.SetLeaveAsync(Node, leave: true);
            await EndOwnStandbyAsync();
        }

        Describe(isLast ? InStandby : OutOfService, isPatched: false);
        return new JobStep.Fail(message);
    }

    private async Task<JobStep> DrainAsync()
    {
        var unfinished = await WaitForAsync(Emptied);
        var status = await calls.StatusAsync();
        if (await TakeBackIfNeededAsync(status) is { } needed)
        {
            return needed;
        }

        var failure = NewFailure(job, status.Resources);
        if (failure is not null || !await IsOutAsync())
        {
            // Nothing was changed on it, and the service may need it.
            await TakeBackAsync();
            Describe($"{Node} was taken back into service. ", isPatched: false);
            return new JobStep.Fail($"While {Node} was emptied, {failure ?? "it was asked to join again"}.");
        }

        if (unfinished is not null)
        {
            return unfinished;
        }

        if (job.Checkpoint.Moves.FirstOrDefault(move => status.BackOn(move) is null) is { } late)
        {
            return new JobStep.Wait($"{late.Resource} does not run");
        }

        job.Checkpoint.BootId = (await calls.CommandAsync(Node, IdOf(JobPhase.Patching))).BootId;
        var state = KeepsVote ? InStandby : OutOfService;
        Describe($"The command may still be running on {Node}: let it end first. {state}", isPatched: false);
        return EnterCommand(JobPhase.Patching, $"runs {Patch.Command[0]}");
    }

    private async Task<JobStep> PatchAsync()
    {
        var command = await calls.CommandAsync(Node, IdOf(job.Phase));
        if (command.BootId != job.Checkpoint.BootId)
        {
            return await FailCommandAsync($"{Node} booted while the command ran.");
        }

        if (!command.HasExitCode)
        {
            return await StartOnceAsync(command, Patch.Command) ?? new JobStep.Wait("the command has not ended");
        }

        if (command.ExitCode != 0)
        {
            return await FailCommandAsync($"The command exited with {command.ExitCode} on {Node}.");
        }

        Describe(OutOfService, isPatched: true);
        return Patch.NoReboot
            ? new JobStep.Enter(JobPhase.Joining)
            : EnterCommand(JobPhase.Rebooting, "reboots") with { Pause = RebootPause };
    }

    private async Task<JobStep> RebootAsync()
    {
        var command = await calls.CommandAsync(Node, IdOf(job.Phase));
        if (command.BootId != job.Checkpoint.BootId)
        {
            return new JobStep.Enter(JobPhase.Joining);
        }

        if (command.ExitCode is > 0 and <= ExitCodeMax)
        {
            return new JobStep.Fail($"The command to reboot exited with {command.ExitCode} on {Node}.");
        }

        var line = Patch.RebootCommand.Length > 0 ? Patch.RebootCommand : "systemctl reboot";
        return await StartOnceAsync(command, ["sh", "-c", line]) ?? new JobStep.Wait("it has not booted yet");
    }

    /// <summary>Returns null once the command has started.</summary>
    private async Task<JobStep?> StartOnceAsync(GetHostCommandResponse state, IEnumerable<string> command)
    {
        if (state.Started)
        {
            return null;
        }

        var status = await calls.StatusAsync();
        if (await TakeBackIfNeededAsync(status) is { } needed)
        {
            return needed;
        }

        if (status.Maintenance || status.Nodes.Any(node => node.Name == Node && node.Maintenance))
        {
            return new JobStep.Wait($"{(status.Maintenance ? "the cluster" : Node)} is in maintenance");
        }

        // Since it was drained, the host may have joined again, or become necessary for the quorum.
        if (!await IsOutAsync())
        {
            await (KeepsVote ? calls.SetStandbyAsync(Node, standby: true) : calls.SetLeaveAsync(Node, leave: true));
        }

        if (job.Checkpoint.KeepsVote && job.Phase == JobPhase.Rebooting)
        {
            await EndOwnStandbyAsync();
        }

        if (await WaitForAsync(Emptied) is { } unfinished)
        {
            return unfinished;
        }

        await calls.StartCommandAsync(new() { Node = Node, Id = IdOf(job.Phase), Command = { command } });
        return null;
    }

    private async Task<JobStep> JoinAsync()
    {
        await TakeBackAsync();
        Note($"{Node}: joins; waiting until everything is in sync …");
        Describe($"{Node} is patched and back in service. ", isPatched: true);
        return new JobStep.Enter(JobPhase.Drilling);
    }

    /// <summary>A host starts a command only once under one id.</summary>
    private string IdOf(JobPhase phase) => $"job-{job.Id}-{job.Started.ToDateTime().Ticks}-{phase}";

    private JobStep.Enter EnterCommand(JobPhase phase, string what)
    {
        job.Notes.Add(new JobNote { Message = $"{Node}: {what} …", Node = Node, CommandId = IdOf(phase) });
        return new JobStep.Enter(phase);
    }

    private void Note(string message) => job.Notes.Add(new JobNote { Message = message });

    private void Describe(string host, bool isPatched)
    {
        var left = string.Join(", ", Patch.Nodes.Skip((int)job.Done + (isPatched ? 1 : 0)));
        job.Situation = (left.Length > 0 ? $"{host}Not patched: {left}." : host).TrimEnd();
    }
}
