using System.Globalization;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Plans;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Cli.Migration;

/// <summary>
/// Microkernel's side of a cut-over, for one command. Each change fails once another command has claimed the cut-over.
/// </summary>
internal sealed class OwnCluster(CommandSession session)
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(250);

    private readonly string _command = Guid.NewGuid().ToString("N");

    /// <summary>Gets what was declared at the last look or change.</summary>
    public IReadOnlyList<Object> Declared { get; private set; } = [];

    /// <summary>Gets the step that was recorded then.</summary>
    public MigrationStep Step => MigrationMarks.StepOf(Cluster);

    /// <summary>Gets the objects that a take-over changes, as they are after it.</summary>
    public IReadOnlyList<Object> Released => [.. Changed(Declared.Select(MigrationMarks.Release))];

    private Object Cluster => MigrationMarks.ClusterOf(Declared);

    /// <summary>Reads what is declared.</summary>
    public async Task ReadAsync(CancellationToken cancellation) =>
        Declared = await DeclaredObjects.ListAsync(session, null, cancellation);

    /// <summary>Reads the status.</summary>
    public Task<GetStatusResponse> StatusAsync(CancellationToken cancellation) =>
        session.ReadStatusAsync("Asking for the status", cancellation);

    /// <summary>
    /// Claims the cut-over, unless the Cluster has changed since the last look. Returns the turn for the hosts.
    /// </summary>
    public async Task<string> ClaimAsync(CancellationToken cancellation)
    {
        var cluster = Cluster.Clone();
        cluster.Metadata.Annotations[MigrationMarks.Command] = _command;
        var revision = (await ApplyAsync(new ApplyRequest { Objects = { cluster } }, cancellation)).Revision;
        await ReadOwnAsync(cancellation);
        // Revisions begin again in a cluster that is founded again.
        return string.Create(CultureInfo.InvariantCulture, $"{Cluster.Metadata.Created.Seconds}:{revision}");
    }

    /// <summary>
    /// Records a step. In the same transaction this cluster is held back, or for the last step released.
    /// </summary>
    /// <param name="step">The step.</param>
    /// <param name="cancellation">Ends it early.</param>
    /// <param name="change">Returns the objects to declare, the Cluster among them, given those that are; null keeps
    /// them.</param>
    /// <param name="gone">Objects to delete.</param>
    public async Task RecordAsync(
        MigrationStep step, CancellationToken cancellation,
        Func<IReadOnlyList<Object>, IEnumerable<Object>>? change = null, IEnumerable<Object>? gone = null)
    {
        await ReadOwnAsync(cancellation);
        var pruned = gone?.ToList() ?? [];
        var wanted = (change?.Invoke(Declared) ?? [])
            .Concat(Declared.ExceptBy(pruned.Select(one => one.Title()), one => one.Title()))
            .DistinctBy(one => one.Title()).Select(step == MigrationStep.TakenOver
                ? MigrationMarks.Release
                : (Func<Object, Object>)MigrationMarks.Hold).ToList();
        var cluster = MigrationMarks.ClusterOf(wanted);
        cluster.Metadata.Annotations[MigrationMarks.Step] = step.Name();
        await ApplyAsync(
            new ApplyRequest
            {
                Objects = { cluster, Changed(wanted.Where(one => one.Cluster is null)) },
                Prune = { pruned.Select(one => one.Reference()) },
            },
            cancellation);
        await ReadAsync(cancellation);
    }

    /// <summary>Has all resources probed, and returns the status after that.</summary>
    public async Task<GetStatusResponse> ProbeAsync(CancellationToken cancellation)
    {
        await session.CallAsync(
            "Probing", (invoker, options) => new OperationService.OperationServiceClient(invoker)
                .RefreshAsync(new RefreshRequest(), options), cancellation);
        // A node answers an apply only when it has seen that, and so the refresh before it. And the next drill asks
        // changed devices again.
        await ReadOwnAsync(cancellation);
        var marked = Declared.Where(one => one.Cluster is not null || one.FenceDevice is not null)
            .Select(one => one.Clone()).ToList();
        var now = session.Terminal.Time.GetUtcNow().ToString("O", CultureInfo.InvariantCulture);
        marked.ForEach(one => one.Metadata.Annotations[MigrationMarks.Probed] = now);
        await ApplyAsync(new ApplyRequest { Objects = { marked } }, cancellation);
        await ReadOwnAsync(cancellation);
        return await SettleAsync(cancellation);
    }

    /// <summary>Waits until no probe, action or fencing is under way or planned, and returns that status.</summary>
    public async Task<GetStatusResponse> SettleAsync(CancellationToken cancellation)
    {
        GetStatusResponse status = new();
        await Polling.UntilAsync(session, "Waiting for Microkernel", LookInterval, async () =>
        {
            var plan = await PlanView.AskAsync(session, new GetPlanRequest(), cancellation);
            status = await StatusAsync(cancellation);
            return plan.Actions.Select(action => $"{action.Operation} of {action.Resource} on {action.Node}")
                .Concat(status.Nodes.Where(node => node.Fencing).Select(node => $"{node.Name} is being fenced"))
                .Concat(Obstacles.OfNodes(status).Select(obstacle => obstacle.Message))
                .Concat(status.Transition?.Running ?? []).FirstOrDefault();
        }, cancellation);
        return status;
    }

    /// <summary>
    /// Returns what this cluster would do if it managed, and after the loss of a node if one is named.
    /// </summary>
    public async Task<IReadOnlyList<ManagerAction>> PlanAsync(string? lost, CancellationToken cancellation) =>
        Differences.ActionsOf(
            await PlanView.AskAsync(session, new GetPlanRequest
            {
                Objects = { Released },
                LostNodes = { lost is null ? [] : (string[])[lost] },
            }, cancellation));

    /// <summary>Drills as if objects were declared and others deleted.</summary>
    public async Task<DrillReport> DrillAsync(
        IEnumerable<Object> objects, IEnumerable<Object> gone, CancellationToken cancellation)
    {
        var request = new RunDrillRequest
        {
            Preview = true,
            Objects = { objects },
            Deleted = { gone.Select(one => one.Reference()) },
        };
        return (await session.CallAsync(
            "Drilling",
            (invoker, options) => new DrillService.DrillServiceClient(invoker).RunDrillAsync(request, options),
            cancellation)).Report;
    }

    /// <summary>Sends objects to the cluster.</summary>
    public Task<ApplyResponse> ApplyAsync(ApplyRequest request, CancellationToken cancellation) => session.CallAsync(
        "Applying", (invoker, options) => new ObjectService.ObjectServiceClient(invoker).ApplyAsync(request, options),
        cancellation);

    private IEnumerable<Object> Changed(IEnumerable<Object> wanted)
    {
        var declared = Declared.ToDictionary(one => one.Title());
        return wanted.Where(one => declared.GetValueOrDefault(one.Title())?.SaysTheSameAs(one) != true);
    }

    private async Task ReadOwnAsync(CancellationToken cancellation)
    {
        await ReadAsync(cancellation);
        if (Cluster.Metadata.Annotations.GetValueOrDefault(MigrationMarks.Command) != _command)
        {
            throw new CommandFailure(
                ExitCodes.Conflict,
                "A later 'mkctl migrate' has begun, or the Cluster was replaced; this one ends here.");
        }
    }
}
