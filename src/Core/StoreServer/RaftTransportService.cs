using Grpc.Core;
using Microkernel.Consensus.Storage;
using Microkernel.Consensus.Transport;
using Microkernel.Raft.V1;
using Microsoft.AspNetCore.Connections.Features;
using static Microkernel.Consensus.Transport.PeerAdmission;

namespace Microkernel.StoreServer;

/// <summary>
/// Receives snapshots, and the messages of members that have no link; mapped by the host with <c>MapGrpcService</c>.
/// </summary>
public sealed class RaftTransportService(GrpcRaftTransport transport) : RaftService.RaftServiceBase
{
    private static readonly TimeSpan ConnectionCloses = TimeSpan.FromMilliseconds(20);

    /// <inheritdoc/>
    public override async Task Deliver(
        IAsyncStreamReader<DeliverRequest> requestStream,
        IServerStreamWriter<DeliverResponse> responseStream,
        ServerCallContext context)
    {
        var cancellation = context.CancellationToken;
        if (!await requestStream.MoveNext(cancellation) || requestStream.Current.Hello is not { } hello)
        {
            throw Error(StatusCode.InvalidArgument, "The first element of the stream must be hello.");
        }

        var receiver = Admit(hello, context);
        var received = new ReceivedBatches();
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var confirming = ConfirmAsync(received, responseStream, ending.Token);
        transport.Admission.Open(hello);
        var isComplete = false;
        try
        {
            while (await requestStream.MoveNext(cancellation))
            {
                transport.Admission.Hear(hello);
                transport.Admission.Admit(hello, _ => true);
                Take(requestStream.Current.Batch, hello, receiver);
                received.Increment();
            }

            isComplete = true;
        }
        finally
        {
            transport.StreamClosed(hello, isComplete || await IsConnectionClosedAsync(context));
            await ending.CancelAsync();
            await confirming.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <inheritdoc/>
    public override async Task<InstallSnapshotResponse> InstallSnapshot(
        IAsyncStreamReader<InstallSnapshotRequest> requestStream, ServerCallContext context)
    {
        if (!await requestStream.MoveNext(context.CancellationToken) || requestStream.Current.Header is not { } header
            || header.Notice?.InstallSnapshot?.Snapshot is not { } snapshot)
        {
            throw Error(StatusCode.InvalidArgument, "The first element of the stream must be a header with a notice.");
        }

        var receiver = Admit(header.Hello, context);
        try
        {
            using var sink = receiver.OpenSnapshotSink(snapshot, header.SizeBytes, header.Checksum);
            while (await requestStream.MoveNext(context.CancellationToken))
            {
                Take(requestStream.Current.Chunk, sink);
            }

            if (!sink.TryComplete())
            {
                throw Error(StatusCode.DataLoss, "The snapshot does not match its size or checksum.");
            }
        }
        catch (IOException exception)
        {
            throw Error(StatusCode.ResourceExhausted, $"The snapshot cannot be stored: {exception.Message}");
        }

        receiver.Receive(header.Notice);
        return new InstallSnapshotResponse();
    }

    /// <inheritdoc/>
    public override Task<GetSnapshotProgressResponse> GetSnapshotProgress(
        GetSnapshotProgressRequest request, ServerCallContext context)
    {
        ArgumentNullException.ThrowIfNull(request);
        var receiver = Admit(request.Hello, context);
        if (request.Snapshot?.Position is null)
        {
            throw Error(StatusCode.InvalidArgument, "snapshot: missing.");
        }

        try
        {
            using var sink = receiver.OpenSnapshotSink(request.Snapshot, request.SizeBytes, request.Checksum);
            return Task.FromResult(new GetSnapshotProgressResponse { ReceivedBytes = sink.ReceivedBytes });
        }
        catch (IOException exception)
        {
            throw Error(StatusCode.ResourceExhausted, $"The snapshot cannot be stored: {exception.Message}");
        }
    }

    /// <summary>
    /// Tells whether the connection is gone together with a stream that broke off: the end of the one is seen a little
    /// before that of the other.
    /// </summary>
    private static async Task<bool> IsConnectionClosedAsync(ServerCallContext context)
    {
        if (context.GetHttpContext().Features.Get<IConnectionLifetimeFeature>() is not { } connection)
        {
            return true;
        }

        await Task.Delay(ConnectionCloses, connection.ConnectionClosed)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return connection.ConnectionClosed.IsCancellationRequested;
    }

    private static void Take(MessageBatch? batch, Hello hello, IRaftReceiver receiver)
    {
        if (batch is null)
        {
            throw Error(StatusCode.InvalidArgument, "Elements after the first must be batches.");
        }

        for (var i = 0; i < batch.Messages.Count; i++)
        {
            PeerAdmission.CheckSender(batch.Messages[i], hello);
            receiver.Receive(batch.Messages[i]);
        }
    }

    private static void Take(SnapshotChunk? chunk, ISnapshotSink sink)
    {
        if (chunk is null)
        {
            throw Error(StatusCode.InvalidArgument, "Elements after the first must be chunks.");
        }

        if (Checksum.Compute(chunk.Data.Span) != chunk.Checksum)
        {
            throw Error(StatusCode.DataLoss, $"The chunk at offset {chunk.OffsetBytes} does not match its checksum.");
        }

        if (!sink.TryAdd(chunk.OffsetBytes, chunk.Data.Span))
        {
            throw Error(
                StatusCode.InvalidArgument,
                $"A chunk at offset {chunk.OffsetBytes}, expected one at {sink.ReceivedBytes}.");
        }
    }

    private async Task ConfirmAsync(
        ReceivedBatches received, IServerStreamWriter<DeliverResponse> responses, CancellationToken cancellationToken)
    {
        var (confirmed, confirmedAt) = (0UL, (long?)null);
        while (true)
        {
            await received.WaitAsync(cancellationToken);
            // At rest batches come further apart than this, and no timer is needed.
            if (confirmedAt is { } last
                && transport.Options.ConfirmInterval - transport.Time.GetElapsedTime(last) is { Ticks: > 0 } left)
            {
                await Task.Delay(left, transport.Time, cancellationToken);
            }

            var now = received.Count;
            if (now != confirmed)
            {
                (confirmed, confirmedAt) = (now, transport.Time.GetTimestamp());
                await responses.WriteAsync(new DeliverResponse { ReceivedBatches = now }, cancellationToken);
            }
        }
    }

    private IRaftReceiver Admit(Hello? hello, ServerCallContext context) =>
        transport.Admission.Admit(hello, from => transport.Options.Admit?.Invoke(context, from) != false);
}
