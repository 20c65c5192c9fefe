using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Api.Calls;
using Microkernel.Api.Security;
using Microkernel.Kernel.State;
using Microkernel.Store;
using Microkernel.V1;

namespace Microkernel.Api.Alerts;

/// <summary>Serves the incidents that the notify drivers have reported, and takes silences.</summary>
internal sealed class IncidentServiceImpl(IKeyValueStore store, ClusterTracker tracker, SilenceRequests silences)
    : IncidentService.IncidentServiceBase
{
    public override async Task ListIncidents(
        ListIncidentsRequest request, IServerStreamWriter<ListIncidentsResponse> responseStream,
        ServerCallContext context)
    {
        var table = ApiTables.Incidents;
        var kept = await store.RangeAsync(
            new() { Key = table.Begin, RangeEnd = table.End, Serializable = true }, context.CancellationToken);
        var scope = ResourceScope.Of(Caller.Of(context), tracker.Current);
        var matching = kept.Kvs.Reverse().Select(pair => Notification.Parser.ParseFrom(pair.Value))
            .Select(one => scope is null ? one : scope.PartOf(one)).OfType<Notification>()
            .Where(one => request.Until is null || one.Began < request.Until)
            .Where(one => request.Since is null || one.State == NotificationState.Open || one.Time >= request.Since)
            .TakeWhile((_, index) => request.Limit == 0 || index < request.Limit);
        foreach (var incident in matching)
        {
            await responseStream.SendAsync(new() { Incident = incident }, context.CancellationToken);
        }
    }

    public override Task<SetSilenceResponse> SetSilence(SetSilenceRequest request, ServerCallContext context) =>
        silences.SetAsync(request, Caller.Of(context).Name, context.CancellationToken);

    public override Task<EndSilenceResponse> EndSilence(EndSilenceRequest request, ServerCallContext context) =>
        silences.EndAsync(request, context.CancellationToken);
}
