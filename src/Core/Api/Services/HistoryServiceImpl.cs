using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Api.Calls;
using Microkernel.Api.History;
using Microkernel.Kernel.State;
using Microkernel.Model.History;
using Microkernel.V1;

namespace Microkernel.Api.Services;

/// <summary>Serves the history from the journals of all nodes.</summary>
internal sealed class HistoryServiceImpl(HistorySources sources, MemberDirectory members)
    : HistoryService.HistoryServiceBase
{
    public override Task<ListJournalsResponse> ListJournals(ListJournalsRequest request, ServerCallContext context) =>
        Task.FromResult(new ListJournalsResponse { Nodes = { members.All.Select(member => member.Name) } });

    public override async Task ListHistory(
        ListHistoryRequest request, IServerStreamWriter<ListHistoryResponse> responseStream, ServerCallContext context)
    {
        Check(request);
        var ct = context.CancellationToken;
        var readsAll = Caller.Of(context).ReadsAll;
        if (request.OwnJournal)
        {
            await foreach (var record in sources.ReadOwnAsync(request, ct))
            {
                await WriteAsync(new ListHistoryResponse { Record = record });
            }

            return;
        }
        var journals = sources.All(request, ct);
        var missing = new List<ListHistoryResponse>();
        await foreach (var answer in HistoryMerge.ReadAsync(journals, request.NewestFirst, request.Limit, ct))
        {
            if (answer.Record is null)
            {
                missing.Add(answer);
            }
            else
            {
                await WriteAsync(answer);
            }
        }

        if (missing.Count == journals.Count)
        {
            throw CallErrors.Unavailable(string.Join("; ", missing.Select(answer => answer.Missing)));
        }

        foreach (var answer in missing)
        {
            await WriteAsync(answer);
        }

        Task WriteAsync(ListHistoryResponse answer)
        {
            if (!readsAll && answer.Record?.Change is { } change)
            {
                change.Who = "";
                change.Role = "";
                change.Serial = "";
                change.Origin = "";
            }

            if (!readsAll)
            {
                AgentOutputs.Withhold(answer.Record);
            }

            return responseStream.SendAsync(answer, ct);
        }
    }

    private void Check(ListHistoryRequest request)
    {
        if (request.JournalOf.Length > 0 && members.Find(request.JournalOf) is null)
        {
            throw CallErrors.NotFound($"journal_of: got '{request.JournalOf}', expected a member of this cluster");
        }

        if (!Enum.IsDefined(request.Kind))
        {
            throw CallErrors.Invalid($"kind: got {request.Kind}, expected event, operation, change or plan");
        }

        if (request is { Since: { } since, Until: { } until } && until.ToDateTimeOffset() < since.ToDateTimeOffset())
        {
            throw CallErrors.Invalid($"until: got {until}, which is before since, {since}");
        }
    }
}
