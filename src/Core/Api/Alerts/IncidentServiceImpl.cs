using Grpc.Core;
using Microkernel.Api.Calls;
using Microkernel.Store;
using Microkernel.V1;

namespace Microkernel.Api.Alerts;

/// <summary>Serves the incidents that the notify drivers have reported.</summary>
internal sealed class IncidentServiceImpl(IKeyValueStore store) : IncidentService.IncidentServiceBase
{
    public override async Task ListIncidents(
        ListIncidentsRequest request, IServerStreamWriter<ListIncidentsResponse> responseStream,
        ServerCallContext context)
    {
        var table = ApiTables.Incidents;
        var kept = await store.RangeAsync(
            new() { Key = table.Begin, RangeEnd = table.End, Serializable = true }, context.CancellationToken);
        var matching = kept.Kvs.Reverse().Select(pair => Notification.Parser.ParseFrom(pair.Value))
            .Where(one => request.Until is null || one.Began < request.Until)
            .Where(one => request.Since is null || one.State == NotificationState.Open || one.Time >= request.Since)
            .TakeWhile((_, index) => request.Limit == 0 || index < request.Limit);
        foreach (var incident in matching)
        {
            await responseStream.SendAsync(new() { Incident = incident }, context.CancellationToken);
        }
    }
}
