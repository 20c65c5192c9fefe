using Grpc.Core;
using Microkernel.Consensus.Storage;
using Microkernel.Consensus.Transport;
using Microkernel.Raft.V1;
using static Microkernel.Consensus.Transport.PeerAdmission;

namespace Microkernel.StoreServer;

/// <summary>Receives snapshots; mapped by the host with <c>MapGrpcService</c>.</summary>
public sealed class RaftTransportService(GrpcRaftTransport transport) : RaftService.RaftServiceBase
{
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

    private IRaftReceiver Admit(Hello? hello, ServerCallContext context) =>
        transport.Admission.Admit(hello, from => transport.Options.Admit?.Invoke(context, from) != false);
}
