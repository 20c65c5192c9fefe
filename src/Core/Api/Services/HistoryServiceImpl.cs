using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Api.Calls;
using Microkernel.Api.History;
using Microkernel.Api.Security;
using Microkernel.Kernel.State;
using Microkernel.Model.History;
using Microkernel.V1;

namespace Microkernel.Api.Services;

/// <summary>Serves the history from the journals of all nodes.</summary>
internal sealed class HistoryServiceImpl(HistorySources sources, MemberDirectory members, ClusterTracker tracker)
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
        var scope = ResourceScope.Of(Caller.Of(context), tracker.Current);
        // The limit counts what the caller may read, which the journals do not know.
        var question = scope is null ? request : new(request) { Limit = 0 };
        if (request.OwnJournal)
        {
            await foreach (var record in Shown(sources.ReadOwnAsync(question, ct)))
            {
                await WriteAsync(new ListHistoryResponse { Record = record });
            }

            return;
        }
        var journals = sources.All(question, ct).Select(one => one with { Records = Shown(one.Records) }).ToList();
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

        IAsyncEnumerable<HistoryRecord> Shown(IAsyncEnumerable<HistoryRecord> records) => scope is null
            ? records
            : records.Where(record => scope.Shows(record))
                .TakeWhile((_, index) => request.Limit == 0 || index < request.Limit);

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
