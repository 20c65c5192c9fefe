using System.Text;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;
using Microkernel.Manifests;
using Microkernel.Model.History;
using Microkernel.V1;

namespace Microkernel.Cli.Reports;

/// <summary>What the cluster tells: how it stands, what is declared, what happened.</summary>
internal static class ClusterParts
{
    private const uint EventsMax = 5000;

    /// <summary>Returns what can be asked of a cluster.</summary>
    /// <param name="session">The way to it.</param>
    /// <param name="status">Its status, which says what drivers there are.</param>
    /// <param name="objects">What is declared, without the values of secrets.</param>
    public static IEnumerable<ReportPart> All(
        CommandSession session, GetStatusResponse status, IReadOnlyCollection<V1.Object> objects) =>
    [
        new("cluster/status.json", _ => Task.FromResult(MessageText.Json(AgentOutputs.Withhold(status)))),
        new("cluster/objects.yaml", _ => Task.FromResult(ManifestWriter.ToYaml(objects))),
        new("cluster/events.jsonl", cancel => EventsAsync(session, cancel)),
        Asked(session, "cluster/plan.json", (invoker, options) =>
            new OperationService.OperationServiceClient(invoker).GetPlanAsync(new GetPlanRequest(), options)),
        Asked(session, "cluster/fencings.json", (invoker, options) =>
            new FencingService.FencingServiceClient(invoker).ListFencingsAsync(new ListFencingsRequest(), options)),
        .. status.Nodes.SelectMany(node => node.Drivers.Select(driver => driver.Name).Distinct().Select(driver =>
            Asked(session, $"cluster/drivers/{node.Name}-{driver}.json", (invoker, options) =>
                new NodeDriverService.NodeDriverServiceClient(invoker).GetDriverAsync(
                    new GetDriverRequest { Node = node.Name, Driver = driver }, options)))),
    ];

    private static ReportPart Asked<T>(
        CommandSession session, string name, Func<CallInvoker, CallOptions, AsyncUnaryCall<T>> call)
        where T : IMessage =>
        new(name, async cancel => MessageText.Json(await session.Cluster.CallAsync(call, cancel, isRead: true)));

    private static async Task<string> EventsAsync(CommandSession session, CancellationToken cancellation)
    {
        var lines = new StringBuilder();
        await session.Cluster.ReadAsync(
            (invoker, options) => new EventService.EventServiceClient(invoker).ListEvents(
                new ListEventsRequest { Limit = EventsMax }, options),
            answer => lines.Append(MessageText.JsonLine(answer.Event)).Append('\n'),
            cancellation);
        return lines.ToString();
    }
}
