using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Store.Replication;
using Microkernel.Store.Watching;

namespace Microkernel.Store.Etcd;

/// <summary>etcd's Watch service.</summary>
internal sealed class WatchService(ReplicatedKeyValueStore store, LeaderRequirement leader) : Watch.WatchBase
{
    public override Task Watch(
        IAsyncStreamReader<WatchRequest> requestStream,
        IServerStreamWriter<WatchResponse> responseStream,
        ServerCallContext context) =>
        leader.RunAsync(context, ended => WatchAsync(requestStream, responseStream, context, ended));

    private async Task WatchAsync(
        IAsyncStreamReader<WatchRequest> requests, IServerStreamWriter<WatchResponse> responses,
        ServerCallContext context, CancellationToken ended)
    {
        using var stream = new WatchStream(store);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(ended);
        var reading = ReadAsync(requests, stream, context, stop.Token);
        try
        {
            await foreach (var response in stream.RunAsync(stop.Token))
            {
                await responses.WriteAsync(response, stop.Token);
            }
        }
        catch (OperationCanceledException) when (ended.IsCancellationRequested)
        {
            // The client has gone, the usual end of a watch, or there is no leader.
        }
        finally
        {
            await stop.CancelAsync();
            await reading;
        }
    }

    /// <summary>
    /// Hands requests to the stream. A client that has nothing more to ask is still told what happens, as by etcd: only
    /// a cancelled call ends its watches.
    /// </summary>
    private async Task ReadAsync(
        IAsyncStreamReader<WatchRequest> requests, WatchStream stream, ServerCallContext context,
        CancellationToken stop)
    {
        try
        {
            while (await requests.MoveNext(stop))
            {
                store.Options.Gate?.Check(requests.Current, context);
                await stream.PostAsync(requests.Current, stop);
            }
        }
        catch (Exception e) when (e is OperationCanceledException or IOException)
        {
            // The connection is lost, or the call has ended.
            stream.Complete();
        }
        catch (InvalidProtocolBufferException e)
        {
            stream.Complete();
            throw new RpcException(new Status(StatusCode.InvalidArgument, $"the request is malformed: {e.Message}"));
        }
        catch (RpcException)
        {
            stream.Complete();
            throw;
        }
    }
}
