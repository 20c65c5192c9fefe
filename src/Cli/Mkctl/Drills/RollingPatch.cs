using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.Cli.Output;
using Microkernel.Cli.Upgrades;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Drills;

/// <summary>What is to be done on each host.</summary>
/// <param name="Command">The program and its arguments.</param>
/// <param name="Reboot">What reboots the host; null for no reboot.</param>
/// <param name="Patience">How long each step may take.</param>
/// <param name="AllowsWarnings">Whether only obstacles stop it.</param>
/// <param name="OwnNode">The node on whose host this runs, if any.</param>
internal sealed record PatchOptions(
    IReadOnlyList<string> Command, IReadOnlyList<string>? Reboot, TimeSpan Patience, bool AllowsWarnings,
    string? OwnNode);

/// <summary>
/// Patches one host after the other: drill, leave, command, reboot, join, resync. It stops at the first doubt.
/// </summary>
internal sealed class RollingPatch(CommandSession session, PatchOptions options)
{
    /// <summary>Above are programs that a signal ended, as the shutdown does to the one that asked for it.</summary>
    private const int ExitCodeMax = 128;

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan DrillPause = TimeSpan.FromSeconds(3);

    private readonly List<string> _left = [];
    private string _state = string.Empty;

    /// <summary>Patches the hosts in their order.</summary>
    /// <exception cref="CommandFailure">It stopped; the message says why, and how the host was left.</exception>
    public async Task RunAsync(IReadOnlyList<string> nodes, CancellationToken cancellation)
    {
        _left.AddRange(nodes);
        try
        {
            var status = await session.ReadStatusAsync("Asking for the status", cancellation);
            if (ClusterHealthCheck.Problem(status) is { } problem)
            {
                throw Stop($"The cluster is not well: {problem}.");
            }

            if (Needed(status) is not null)
            {
                await UntilStatusAsync("Waiting until each host can be spared", Needed, cancellation);
            }

            var report = await DrillAsync(mayWait: false, cancellation);
            foreach (var node in nodes)
            {
                await LeaveAsync(node, report, cancellation);
                await WorkAsync(node, cancellation);
                report = await ReturnAsync(node, cancellation);
            }
        }
        catch (CommandFailure e)
        {
            throw new CommandFailure(e.ExitCode, e.Message, Situation, e.Details);
        }
        catch (OperationCanceledException)
        {
            session.Remark($"Interrupted. {Situation}");
            throw;
        }
    }

    private string Situation =>
        $"{_state}{(_left.Count > 0 ? $"Not patched: {string.Join(", ", _left)}. " : string.Empty)}'mkctl drill' shows the current state.";

    private async Task LeaveAsync(string node, DrillReport report, CancellationToken cancellation)
    {
        var before = await session.ReadStatusAsync("Asking for the status", cancellation);
        var moves = report.Losses.FirstOrDefault(loss => loss.Node == node)?.Moves
            ?? throw Stop($"{node} is not online.");
        var tracker = new GoalTracker(session, NodeSwitch.Down.GoalOf(
            $"Emptying {node}", name => name == node, $"mkctl node up {node}"))
        { Waits = true };
        await tracker.CheckAsync(await NodeSwitch.SupposeLeaveAsync(session, node, cancellation), cancellation);
        session.Remark($"{node}: leaves the cluster …");
        _state = $"{node} is out of service; to have it back: mkctl node up {node}. ";
        await NodeSwitch.Down.SetAsync(session, node, cancellation);
        await tracker.FinishAsync(cancellation);
        string? failure = null;
        await UntilStatusAsync(
            $"Moving what {node} ran",
            status => (failure = NewFailure(before, status)) is not null ? null
                : moves.Where(move => DrillCalls.BackOn(status, move) is null)
                    .Select(move => $"{move.Resource} does not run").FirstOrDefault(),
            cancellation);
        if (failure is not null)
        {
            // Nothing was changed on it, and the service may need it.
            await NodeSwitch.Up.SetAsync(session, node, cancellation);
            _state = $"{node} was taken back into service. ";
            throw Stop($"While {node} was emptied, {failure}.");
        }
    }

    private async Task WorkAsync(string node, CancellationToken cancellation)
    {
        session.Remark($"{node}: runs {string.Join(' ', options.Command)} …");
        var command = await FollowAsync(
            node, options.Command, "The command", one => one.ExitCode is not null, cancellation);
        if (command.ExitCode != 0)
        {
            throw Stop(command.HasBooted
                ? $"{node} booted while the command ran."
                : $"The command exited with {command.ExitCode} on {node}.");
        }

        _left.Remove(node);
        if (options.Reboot is null)
        {
            return;
        }

        session.Remark(node == options.OwnNode
            ? $"{node}: reboots, which ends this command. It joins by itself; then run 'mkctl drill'."
            : $"{node}: reboots …");
        if (await FollowAsync(node, options.Reboot, "The reboot", one =>
            one.ExitCode is > 0 and <= ExitCodeMax, cancellation) is { HasBooted: false } reboot)
        {
            throw Stop($"The command to reboot exited with {reboot.ExitCode} on {node}.");
        }
    }

    private async Task<DrillReport> ReturnAsync(string node, CancellationToken cancellation)
    {
        session.Remark($"{node}: joins; waiting until everything is in sync …");
        await UntilAsync($"Taking back {node}", async () =>
        {
            try
            {
                await NodeSwitch.Up.SetAsync(session, node, cancellation);
                return null;
            }
            catch (CommandFailure e) when (e.ExitCode == ExitCodes.Unreachable)
            {
                return e.Message;
            }
        }, cancellation);
        _state = $"{node} is patched and back in service. ";
        await UntilStatusAsync(
            $"Waiting for {node}", status => ClusterHealthCheck.Problem(status) ?? Resync(status) ?? Needed(status),
            cancellation);
        var report = await DrillAsync(mayWait: true, cancellation);
        session.Remark($"{node}: done.", Tone.Good);
        return report;
    }

    /// <summary>
    /// A host that has just joined is not yet heard on all rings, does not vote, and has no promotion scores.
    /// </summary>
    private async Task<DrillReport> DrillAsync(bool mayWait, CancellationToken cancellation)
    {
        var (time, report) = (session.Terminal.Time, await DrillCalls.RunAsync(session, cancellation));
        var began = time.GetTimestamp();
        while (Doubts(report) is { Count: > 0 } doubts)
        {
            if (!mayWait || time.GetElapsedTime(began) > options.Patience
                || !doubts.Exists(doubt => doubt.Check is DrillCheck.Quorum or DrillCheck.Replica or DrillCheck.Host))
            {
                var mayAllow = doubts.TrueForAll(doubt => doubt.Weight != DrillWeight.Obstacle)
                    ? " With --allow-warnings these do not stop it."
                    : string.Empty;
                throw Stop($"The drill has doubts.{mayAllow}", Outlooks.Few(doubts.Select(doubt => doubt.Message)));
            }

            await Task.Delay(DrillPause + report.Took.ToTimeSpan(), time, cancellation);
            report = await DrillCalls.RunAsync(session, cancellation);
        }

        session.Remark($"Drill: {report.Summary()}.");
        return report;
    }

    /// <summary>That programs differ is what patching does. A resync is never allowed.</summary>
    private List<DrillFinding> Doubts(DrillReport report) =>
    [
        .. report.Findings.Where(finding => finding.Weight == DrillWeight.Obstacle
            || finding.Check == DrillCheck.Replica
            || (!options.AllowsWarnings && finding.Check != DrillCheck.Version)),
    ];

    private static string? Resync(GetStatusResponse status) => (
        from resource in status.Resources
        from instance in resource.Instances
        where instance.Progress is not null
        select $"{resource.Name} on {instance.Node}: {instance.Progress.Percent} %, {instance.Progress.Activity}")
            .FirstOrDefault();

    private static string? Needed(GetStatusResponse status) => status.Nodes.Where(node => node.Needed.Length > 0)
        .Select(node => $"{node.Name}: {node.Needed}").FirstOrDefault();

    private static string? NewFailure(GetStatusResponse before, GetStatusResponse now) => (
        from resource in now.Resources
        from failure in resource.Failures
        where failure.Count > (before.Resources.FirstOrDefault(
            one => one.Name == resource.Name)?.Failures.FirstOrDefault(one => one.Node == failure.Node)?.Count ?? 0)
        select $"{failure.Operation} of {resource.Name} failed on {failure.Node}: {failure.Reason}").FirstOrDefault();

    /// <summary>Runs a command until it has ended as wanted, or the host has booted.</summary>
    private async Task<RemoteCommand> FollowAsync(
        string node, IReadOnlyList<string> line, string what, Func<RemoteCommand, bool> hasEnded,
        CancellationToken cancellation)
    {
        var command = new RemoteCommand(session, node);
        await command.StartAsync(line, cancellation);
        await UntilAsync($"{what} on {node}", async () =>
        {
            await command.LookAsync(cancellation);
            return command.HasBooted || hasEnded(command) ? null : "it has not ended";
        }, cancellation, showsProgress: false);
        return command;
    }

    private Task UntilStatusAsync(
        string doing, Func<GetStatusResponse, string?> missing, CancellationToken cancellation) => UntilAsync(
        doing, async () => await WaitOption.TryStatusAsync(session, cancellation) is { } status
            ? missing(status)
            : "no server answers", cancellation);

    private async Task UntilAsync(
        string doing, Func<Task<string?>> missing, CancellationToken cancellation, bool showsProgress = true)
    {
        var time = session.Terminal.Time;
        var began = time.GetTimestamp();
        using var progress = showsProgress ? new Progress(session, doing) : null;
        while (await missing() is { } still)
        {
            if (time.GetElapsedTime(began) > options.Patience)
            {
                throw new CommandFailure(
                    ExitCodes.Timeout, $"{doing}: not done within {DurationText.Format(options.Patience)}: {still}.");
            }

            progress?.Show(still);
            await Task.Delay(LookInterval, time, cancellation);
        }
    }

    private static CommandFailure Stop(string why, IReadOnlyList<string>? details = null) =>
        new(ExitCodes.Failed, why, details: details);
}
