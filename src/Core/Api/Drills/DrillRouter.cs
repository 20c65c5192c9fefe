using Grpc.Core;
using Microkernel.Api.Admitting;
using Microkernel.Api.Calls;
using Microkernel.Api.Impacts;
using Microkernel.Api.StatusReporting;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;
using Client = Microkernel.V1.DrillService.DrillServiceClient;

namespace Microkernel.Api.Drills;

/// <summary>Routes calls to drill sidecars, and records the findings of the one on this node.</summary>
internal sealed class DrillRouter(
    DriverRegistry drivers, NodeForwarder forwarder, ClusterTracker tracker, StateWriter writer, IQuorum quorum,
    NodeIdentity self, TimeProvider time) : IObstacleSource
{
    /// <summary>A command waits for it.</summary>
    private static readonly TimeSpan RecheckTimeout = TimeSpan.FromSeconds(8);

    public string Name => "drill";

    public async Task<ObstaclesRecord?> FindAsync(CancellationToken ct)
    {
        if (DrillInputs.Examiner(tracker.Current) is null)
        {
            return new ObstaclesRecord();
        }

        // A drill that outlasts this command is recorded for the next.
        var drill = RunAsync(new RunDrillRequest { ReuseAnswers = true }, CancellationToken.None);
        try
        {
            return ObstaclesOf((await drill.WaitAsync(RecheckTimeout, time, ct)).Report);
        }
        catch (Exception e) when (e is RpcException or TimeoutException)
        {
            return null;
        }
    }

    /// <summary>Passes a call to the core of another node, or answers it here.</summary>
    public Task<T> OnAsync<T>(
        string node, Func<Client, CallOptions, AsyncUnaryCall<T>> call, Func<Task<T>> here, CancellationToken ct) =>
        forwarder.OnAsync(node, other => call(new Client(other), new CallOptions(cancellationToken: ct)), here);

    /// <summary>Passes a call to the sidecar of a node.</summary>
    /// <exception cref="RpcException">FAILED_PRECONDITION: no sidecar answers there.</exception>
    public Task<T> ToSidecarAsync<T>(
        string node, Func<Client, CallOptions, AsyncUnaryCall<T>> call, CancellationToken ct) =>
        OnAsync(node, call, () => ToOwnSidecarAsync(call, ct), ct);

    /// <summary>Runs a drill on the node that is named, or on the examiner.</summary>
    public Task<RunDrillResponse> RunAsync(RunDrillRequest request, CancellationToken ct)
    {
        if (request.Node.Length == 0)
        {
            request.Node = DrillInputs.Examiner(tracker.Current) ?? throw CallErrors.Precondition(
                "no node runs the drill sidecar: install the package microkernel-drill on each");
        }

        return OnAsync(request.Node, (other, options) => other.RunDrillAsync(request, options), () => RunHereAsync(
            request, ct), ct);
    }

    /// <summary>What a drill could not examine is not repaired, so the earlier findings about it stand.</summary>
    private ObstaclesRecord ObstaclesOf(DrillReport report)
    {
        var snapshot = tracker.Current;
        var unexamined =
            from obstacle in snapshot.Obstacles.GetValueOrDefault(Name)?.Obstacles ?? []
            let current = TakeoverObstacles.Current(snapshot, obstacle)
            where current is not null && !IsExamined(snapshot, current, report)
            select current;
        var found = report.Findings.Select(finding => finding.Obstacle).OfType<TakeoverObstacle>();
        return new() { Obstacles = { found.Union(unexamined) } };
    }

    /// <summary>A drill examines a node for the resources that it would take over.</summary>
    private static bool IsExamined(ClusterSnapshot snapshot, TakeoverObstacle obstacle, DrillReport report) =>
        snapshot.Find(V1.Object.SpecOneofCase.Node, obstacle.Node) is null
        || (report.Losses.Any(loss => loss.Node == obstacle.Node) && !snapshot.IsDrained(obstacle.Node)
            && snapshot.IsManagedOn(obstacle.Resource, obstacle.Node));

    private async Task<RunDrillResponse> RunHereAsync(RunDrillRequest request, CancellationToken ct)
    {
        var examined = await tracker.WaitForAsync(request.Revision, ct);
        var basis = DrillInputs.Of(examined, quorum);
        var response = await ToOwnSidecarAsync((sidecar, options) => sidecar.RunDrillAsync(request, options), ct);
        var report = response.Report;
        report.Basis = basis;
        foreach (var loss in report.Losses)
        {
            loss.Waits.Add(RecoveryWaits.Of(examined, loss, quorum));
            loss.SlowestFencing = RecoveryWaits.SlowestFencing(examined, loss.Node, quorum);
        }

        foreach (var obstacle in report.Findings.Select(finding => finding.Obstacle).OfType<TakeoverObstacle>())
        {
            obstacle.Definition = TakeoverObstacles.DefinitionOf(examined, obstacle.Resource) ?? 0;
        }

        // The drill after a change is repeated if the cluster changed again meanwhile. A full drill always counts, so
        // that a cluster that never rests gets its findings too.
        if (request.Preview || (request.ReuseAnswers && basis != DrillInputs.Of(tracker.Current, quorum)))
        {
            return response;
        }

        var kept = report.Clone();
        foreach (var loss in kept.Losses)
        {
            loss.Moves.Clear();
        }

        var record = new Transaction().Put(ApiTables.Drill, kept);
        var found = ObstaclesOf(report);
        var isKnown = found.Equals(tracker.Current.Obstacles.GetValueOrDefault(Name) ?? new());
        await writer.CommitAndWaitAsync(isKnown ? record : record.Put(Tables.Obstacles, Name, found), ct);
        return response;
    }

    private async Task<T> ToOwnSidecarAsync<T>(Func<Client, CallOptions, AsyncUnaryCall<T>> call, CancellationToken ct)
    {
        var sidecar = drivers.Active(Capability.Drill)
            ?? throw CallErrors.Precondition($"microkernel-drill does not run on {self.Node}");
        try
        {
            return await call(sidecar.Drill, new CallOptions(cancellationToken: ct));
        }
        catch (RpcException e) when (e.StatusCode is StatusCode.Unavailable or StatusCode.Internal)
        {
            // The detail of a failed connection is the text of an exception.
            var reason = e.Status.DebugException is null ? $": {e.Reason()}" : "";
            throw CallErrors.Precondition($"microkernel-drill on {self.Node} does not answer{reason}");
        }
    }
}
