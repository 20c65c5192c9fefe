using System.Collections.Concurrent;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Drill.Checks;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Drill;

/// <summary>One drill: gathers what each host sees, then has each check judge the loss of each host.</summary>
internal static class DrillRun
{
    /// <summary>Devices that are asked at the same time.</summary>
    private const int DevicesAtOnce = 8;

    /// <summary>
    /// With more voters no single cut decides, and a connection between each two would be a load of its own.
    /// </summary>
    private const int MeshVotersMax = 9;

    /// <exception cref="RpcException">FAILED_PRECONDITION: the cluster is in the middle of a failover.</exception>
    public static async Task<DrillReport> RunAsync(ClusterQueries queries, TimeSpan interval, TimeProvider time)
    {
        var (began, stamp) = (time.GetUtcNow(), time.GetTimestamp());
        var snapshot = await queries.SurveyAsync();
        if (Refusal(snapshot.Status) is { } refusal)
        {
            throw new RpcException(new Status(StatusCode.FailedPrecondition, refusal));
        }

        var now = queries.Scope?.Plan ?? await queries.PlanAsync(null, []);
        snapshot = snapshot with { Proofs = queries.Scope is null ? Proofs.Of(snapshot, now, began) : [] };
        var views = await ViewsAsync(queries, snapshot);
        var answers = await DeviceAnswersAsync(queries, snapshot);
        var report = new ReportBuilder();
        report.Add(null, HostHealth.Judge(snapshot, views));
        foreach (var lost in snapshot.Online)
        {
            var isLeftOut = queries.Scope?.Hosts.Contains(lost.Name) == false;
            var failover = lost.Witness || isLeftOut
                ? Failover.None
                : await Failover.RehearseAsync(queries, snapshot, now, lost.Name);
            var holdsUp = isLeftOut ? now.Placements.Any(place => place.Node == lost.Name) : failover.Moves.Count > 0;
            List<DrillFinding> general =
            [
                .. Quorum.Judge(snapshot, lost, views),
                .. Fencing.Judge(snapshot, lost, answers, holdsUp),
            ];
            report.Add(lost.Name, general.Concat(failover.Findings));
            report.End(lost.Name, failover.Moves, [.. Takeovers.Of(snapshot, lost.Name, failover, general)]);
        }

        var built = report.Build();
        foreach (var loss in built.Losses)
        {
            loss.Waits.Add(ServiceCable.WaitsOf(snapshot, loss));
        }

        return new DrillReport(built)
        {
            Time = began.ToTimestamp(),
            Took = time.GetElapsedTime(stamp).ToDuration(),
            Node = snapshot.Status.Node,
            Interval = interval.ToDuration(),
            Proofs = { snapshot.Proofs },
        };
    }

    private static string? Refusal(GetStatusResponse status) =>
        !status.Quorate ? $"{status.Node} has no quorum"
        : status.Nodes.FirstOrDefault(node => node.State == NodeState.Unclean) is { } lost
            ? $"{lost.Name} is lost and not yet fenced"
        : null;

    /// <summary>What each node whose core runs sees; one that has left in order still votes.</summary>
    private static async Task<Dictionary<string, HostView>> ViewsAsync(ClusterQueries queries, DrillSnapshot snapshot)
    {
        var nodes = snapshot.Online.Select(node => node.Name)
            .Union(snapshot.Voters.Where(voter => snapshot.Node(voter).Leave)).ToList();
        var mesh = snapshot.Voters.Count <= MeshVotersMax ? snapshot.Voters.Intersect(nodes).ToList() : [];
        return (await Task.WhenAll(nodes.Select(async node => (node, await ViewAsync(node))))).ToDictionary();

        async Task<HostView> ViewAsync(string node)
        {
            try
            {
                return new HostView(
                    queries.IsPreview ? new() : await queries.OwnViewAsync(node, mesh.Where(peer => peer != node)));
            }
            catch (RpcException e) when (!queries.Cancellation.IsCancellationRequested)
            {
                return new HostView(new(), e.Status.Detail, CoreAnswers: e.StatusCode is StatusCode.FailedPrecondition
                    or StatusCode.Unimplemented);
            }
        }
    }

    /// <summary>Has each node that may fence ask each device of each other node's levels.</summary>
    private static async Task<IReadOnlyDictionary<FenceQuestion, CheckFenceStepResponse>> DeviceAnswersAsync(
        ClusterQueries queries, DrillSnapshot snapshot)
    {
        var questions =
            from lost in snapshot.Online
            where snapshot.Cluster.FencingEnabled && !lost.Witness
            from level in snapshot.LevelsOf(lost.Name)
            from step in level.FencingLevel.Devices.Index()
            let device = snapshot.Find(Object.SpecOneofCase.FenceDevice, step.Item.Device)
            where device is { FenceDevice.Agent: not BuiltInDevices.Arbiter }
            from asker in snapshot.Fencers
            where asker != lost
            group (Asker: asker.Name, Level: level, step.Index, Device: device) by device.Name();
        var answers = new ConcurrentDictionary<FenceQuestion, CheckFenceStepResponse>();
        await Parallel.ForEachAsync(
            questions,
            new ParallelOptions { MaxDegreeOfParallelism = DevicesAtOnce, CancellationToken = queries.Cancellation },
            async (ofDevice, _) =>
            {
                foreach (var (asker, level, index, device) in ofDevice)
                {
                    answers[new FenceQuestion(asker, level.Name(), index)] = await queries.DeviceAsync(
                        asker, level, index, device);
                }
            });
        return answers;
    }
}
