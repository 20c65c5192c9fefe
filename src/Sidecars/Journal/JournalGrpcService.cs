using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Journal;

/// <summary>Keeps records for the core.</summary>
internal sealed class JournalGrpcService(IDriverSession session, NodeJournal journal)
    : JournalService.JournalServiceBase, IDisposable
{
    /// <inheritdoc/>
    public override Task<AppendResponse> Append(AppendRequest request, ServerCallContext context)
    {
        session.RequireActive(request.DriverGeneration);
        foreach (var record in request.Records)
        {
            if (record.Node.Length == 0)
            {
                throw DriverErrors.Invalid("node", record.Node, "the node that made the record");
            }

            if (record.Sequence <= 0)
            {
                throw DriverErrors.Invalid("sequence", record.Sequence, "a number above 0");
            }
        }
        journal.Append(request.Records, request.Sync);
        return Task.FromResult(new AppendResponse());
    }

    /// <inheritdoc/>
    public override async Task Read(
        ReadRequest request, IServerStreamWriter<ReadResponse> responseStream, ServerCallContext context)
    {
        if (request.Until > 0 && request.Until < request.Since)
        {
            throw DriverErrors.Invalid("until", request.Until, $"at least since, which is {request.Since}");
        }

        foreach (var record in journal.Read(request))
        {
            await responseStream.WriteAsync(new ReadResponse { Record = record }, context.CancellationToken);
        }
    }

    public void Dispose() => journal.Dispose();
}
