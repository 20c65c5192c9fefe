using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Migration;

/// <summary>
/// Moves the resources from Pacemaker to this cluster and back, from whatever step an earlier command has reached.
/// </summary>
/// <remarks>
/// This cluster acts only in the last step, which is recorded after Pacemaker has stopped on every host and left before
/// it starts on any. Pacemaker is stopped only in maintenance, so it starts in maintenance too.
/// </remarks>
internal sealed class CutOver
{
    private const string Maintain = "Putting Pacemaker into maintenance";
    private const string Adopt = "Adopting what runs, with roles and attributes";
    private const string StopPacemaker = "Stopping and disabling Pacemaker";
    private const string StopCorosync = "Stopping corosync";
    private const string Manage = "Letting Microkernel manage and fence";

    private const string Hold = "Putting Microkernel into maintenance";
    private const string Start = "Starting corosync and Pacemaker, in maintenance";
    private const string GiveBack = "Giving the agents' attributes back";
    private const string Release = "Letting Pacemaker manage and fence";

    private readonly CommandSession _session;
    private readonly OwnCluster _own;
    private readonly GetStatusResponse _status;
    private PacemakerHosts _pacemaker;
    private IReadOnlyList<PacemakerHost> _hosts = [];

    private CutOver(CommandSession session, OwnCluster own, GetStatusResponse status) =>
        (_session, _own, _status, _pacemaker) = (session, own, status, new PacemakerHosts(session, NodesOf(status)));

    /// <summary>Gets the step. An apply of the Cluster drops the record of it, but not what the hosts show.</summary>
    public MigrationStep Step =>
        _own.Step == MigrationStep.None && _hosts.Any(host => host.IsSwitchedOff) ? MigrationStep.TakenOver : _own.Step;

    /// <summary>Gets what is done beside a running Pacemaker.</summary>
    public Shadowing Shadowing => new(_session, _own, _pacemaker, _hosts);

    /// <summary>Gets what rules out a check, a shadow and a take-over.</summary>
    public IReadOnlyList<MigrationFinding> ObstaclesForward =>
    [
        .. Obstacles.OfNodes(_status), .. Obstacles.Beside(_hosts, _own.Declared),
        .. Step < MigrationStep.Adopted ? Obstacles.OfStopped(_hosts) : [],
        .. Step > MigrationStep.Shadow ? Obstacles.ToStop(_hosts) : [],
    ];

    /// <summary>
    /// Gets what rules out a roll-back. Nothing but a lost node keeps a paused Pacemaker from managing again.
    /// </summary>
    public IReadOnlyList<MigrationFinding> ObstaclesBack =>
    [
        .. Obstacles.OfNodes(_status),
        .. Step == MigrationStep.TakenOver
            ? Obstacles.Beside(_hosts, _own.Declared).Concat(Obstacles.ToRollBack(_status))
            : [],
    ];

    /// <summary>Gets what a take-over has yet to do.</summary>
    public IReadOnlyList<string> StepsForward =>
        Step == MigrationStep.Adopted
            ? [StopPacemaker, StopCorosync, Manage]
            : [Maintain, Adopt, StopPacemaker, StopCorosync, Manage];

    /// <summary>Gets what a roll-back has yet to do.</summary>
    public IReadOnlyList<string> StepsBack => Step switch
    {
        MigrationStep.TakenOver => [Hold, Start, GiveBack, Release],
        MigrationStep.Adopted => [Start, GiveBack, Release],
        _ => [Release],
    };

    /// <summary>Looks at the cluster, and at the hosts that answer. Nothing is changed.</summary>
    public static async Task<CutOver> OpenAsync(CommandSession session, CancellationToken cancellation)
    {
        var own = new OwnCluster(session);
        await own.ReadAsync(cancellation);
        var cutOver = new CutOver(session, own, await own.StatusAsync(cancellation));
        cutOver._hosts = await cutOver._pacemaker.LookAsync(cancellation);
        return cutOver;
    }

    /// <summary>
    /// Makes this the only command that may change anything, once what an earlier one has begun on the hosts has ended.
    /// </summary>
    public async Task ClaimAsync(CancellationToken cancellation)
    {
        _pacemaker = new PacemakerHosts(_session, NodesOf(_status), await _own.ClaimAsync(cancellation));
        _hosts = await _pacemaker.LookAsync(cancellation);
    }

    /// <summary>Returns who manages, as the two say it themselves now.</summary>
    public async Task<MigrationState> DescribeAsync(CancellationToken cancellation)
    {
        _hosts = await _pacemaker.LookAsync(cancellation);
        var running = _hosts.Where(host => host.Runs).Select(host => host.Node).ToList();
        var theirs = running.Count == 0 ? null : await new PacemakerHosts(_session, running).ReadAsync(cancellation);
        return new MigrationState(Step, await _own.StatusAsync(cancellation), _hosts, theirs?.State.IsInMaintenance);
    }

    /// <summary>Takes the resources over.</summary>
    /// <param name="judge">Throws where findings are not accepted.</param>
    /// <param name="cancellation">Ends it early.</param>
    public async Task TakeOverAsync(Action<IReadOnlyList<MigrationFinding>> judge, CancellationToken cancellation)
    {
        if (Step <= MigrationStep.Paused)
        {
            await _own.RecordAsync(MigrationStep.Paused, cancellation);
            Begin(Maintain);
            await _pacemaker.SetMaintenanceAsync(on: true, cancellation);
            var theirs = await _pacemaker.WaitAsync(
                state => state.IsInMaintenance ? null : "it is not in maintenance", cancellation);
            Begin(Adopt);
            judge(await Shadowing.AdoptAsync(theirs, cancellation));
            await _own.RecordAsync(MigrationStep.Adopted, cancellation);
        }
        else if (_hosts.FirstOrDefault(host => host.Runs) is { } running)
        {
            // A roll-back may just have started it. Stopped before its probes have ended, it waits minutes for those of
            // the other nodes.
            await new PacemakerHosts(_session, [running.Node]).WaitAsync(_ => null, cancellation);
        }

        Begin(StopPacemaker);
        await _pacemaker.StopPacemakerAsync(cancellation);
        // Only now: a Pacemaker that still ran would lose its quorum.
        Begin(StopCorosync);
        await _pacemaker.StopCorosyncAsync(cancellation);
        Begin(Manage);
        await _own.RecordAsync(MigrationStep.TakenOver, cancellation);
        await _own.SettleAsync(cancellation);
    }

    /// <summary>Gives the resources back.</summary>
    /// <inheritdoc cref="TakeOverAsync"/>
    public async Task RollBackAsync(Action<IReadOnlyList<MigrationFinding>> judge, CancellationToken cancellation)
    {
        if (Step == MigrationStep.TakenOver)
        {
            Begin(Hold);
        }

        // Also in the other steps: somebody may have ended the maintenance by hand.
        await _own.RecordAsync(Step == MigrationStep.TakenOver ? MigrationStep.Adopted : Step, cancellation);
        await _own.SettleAsync(cancellation);
        if (Step == MigrationStep.Adopted)
        {
            Begin(Start);
            await _pacemaker.StartAsync(cancellation);
            var theirs = await _pacemaker.WaitAsync(
                state => state.Nodes.Where(node => !node.IsOnline).Select(node => $"{node.Name} is not online")
                    .FirstOrDefault(), cancellation);
            // One that was taken out of maintenance by hand knows better than we do.
            if (theirs.IsInMaintenance)
            {
                Begin(GiveBack);
                judge(await GiveBackAsync(theirs, cancellation));
            }

            await _own.RecordAsync(MigrationStep.Paused, cancellation);
        }

        Begin(Release);
        await _pacemaker.SetMaintenanceAsync(on: false, cancellation);
        await _own.RecordAsync(MigrationStep.Shadow, cancellation);
    }

    /// <summary>Returns a failure with what it has left behind.</summary>
    public CommandFailure WithSituation(CommandFailure failure) =>
        Step is MigrationStep.Paused or MigrationStep.Adopted && failure.ExitCode != ExitCodes.Conflict
            ? new CommandFailure(failure.ExitCode, failure.Message, MigrationState.Halfway, failure.Details)
            : new CommandFailure(failure.ExitCode, failure.Message, failure.Next
                ?? "'mkctl migrate status' shows who manages.", failure.Details);

    private static List<string> NodesOf(GetStatusResponse status) =>
    [
        .. status.Nodes.Where(node => !node.Witness
            && (status.Quorate ? node.State == NodeState.Online : node.Name == status.Node))
            .Where(Obstacles.HasSidecar).Select(node => node.Name),
    ];

    private void Begin(string step) => _session.Remark($"{step} …");

    private async Task<IReadOnlyList<MigrationFinding>> GiveBackAsync(
        PacemakerState theirs, CancellationToken cancellation)
    {
        var ours = await _own.SettleAsync(cancellation);
        await _pacemaker.SetAsync(AgentAttribute.ToGiveBack(ours, theirs), inPacemaker: true, cancellation);
        theirs = await _pacemaker.WaitAsync(
            state => AgentAttribute.ToGiveBack(ours, state).Select(attribute => $"{attribute.Name} is not set yet")
                .FirstOrDefault(),
            cancellation);
        return [.. Differences.ToRollBack(ours, theirs), .. Differences.OfPlan(
            Differences.Theirs, await _pacemaker.PlanAsync(null, cancellation))];
    }
}
