using System.Threading.Channels;
using Grpc.Core;
using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Transport;

/// <summary>One stream of messages to a member, and the watch that it does not fall silent.</summary>
/// <param name="client">Calls the member.</param>
/// <param name="hello">Says who speaks.</param>
/// <param name="options">Has the times.</param>
/// <param name="patience">How many times as long as usual the member may stay silent.</param>
/// <param name="looks">Says when to look at that.</param>
/// <param name="isReplaced">Says whether there is a link by now, which ends the stream.</param>
/// <param name="attempt">Ends the stream; cancelled when it has ended.</param>
internal sealed class PeerStream(
    RaftService.RaftServiceClient client,
    Hello hello,
    GrpcRaftTransportOptions options,
    int patience,
    LookClock looks,
    Func<bool> isReplaced,
    CancellationTokenSource attempt)
{
    private ulong _sent;
    private ulong _confirmed;

    /// <summary>The member confirmed something on this stream.</summary>
    public bool WasConfirmed => Volatile.Read(ref _confirmed) > 0;

    /// <summary>It was ended because the member fell silent.</summary>
    public bool FellSilent { get; private set; }

    /// <summary>Sends until the queue ends; fails when the stream does, or falls silent.</summary>
    public async Task RunAsync(ChannelReader<Message> queue, int batchMessagesMax, int batchBytesMax)
    {
        using var call = client.Deliver(cancellationToken: attempt.Token);
        var confirming = ReadConfirmationsAsync(call.ResponseStream);
        var watching = WatchAsync();
        try
        {
            await call.RequestStream.WriteAsync(new DeliverRequest { Hello = hello }, attempt.Token);

            // A write has ended when its message is serialized, so one serves for all. The call ends with the attempt.
            var request = new DeliverRequest { Batch = new MessageBatch() };
            while (await queue.WaitToReadAsync(attempt.Token))
            {
                Fill(request.Batch, queue, batchMessagesMax, batchBytesMax);
                Interlocked.Increment(ref _sent);
                await call.RequestStream.WriteAsync(request);
                request.Batch.Messages.Clear();
            }

            await call.RequestStream.CompleteAsync();
            await confirming;
        }
        catch (Exception exception) when (exception is not RpcException)
        {
            // The status that ended the call says more than the write that failed for it.
            await attempt.CancelAsync();
            await confirming;
            throw;
        }
        finally
        {
            await attempt.CancelAsync();
            await confirming.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await watching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static void Fill(MessageBatch batch, ChannelReader<Message> queue, int messagesMax, int bytesMax)
    {
        var bytes = 0L;
        while (batch.Messages.Count < messagesMax && bytes < bytesMax && queue.TryRead(out var message))
        {
            batch.Messages.Add(message);
            bytes += message.AppendRequest is { } append ? Protocol.RaftLog.SizeOf(append.Entries) : 64;
        }
    }

    private async Task ReadConfirmationsAsync(IAsyncStreamReader<DeliverResponse> responses)
    {
        try
        {
            while (await responses.MoveNext(attempt.Token))
            {
                Volatile.Write(ref _confirmed, responses.Current.ReceivedBatches);
            }
        }
        finally
        {
            await attempt.CancelAsync();
        }
    }

    /// <summary>
    /// Ends the stream when the member is silent for too many looks in a row. They are counted, not timed: a process
    /// that stood still itself finds one look due, however long it was, and answers that came meanwhile are read before
    /// the next.
    /// </summary>
    private async Task WatchAsync()
    {
        var (silentLooks, lastSeen) = (0, 0UL);
        while (true)
        {
            await looks.WaitAsync(attempt.Token);
            var confirmed = Volatile.Read(ref _confirmed);
            var isSilent = Volatile.Read(ref _sent) > confirmed && confirmed == lastSeen;
            (silentLooks, lastSeen) = (isSilent ? silentLooks + 1 : 0, confirmed);
            var limit = WasConfirmed ? options.SilenceTimeout : options.SilenceTimeout + options.ConnectTimeout;
            FellSilent = silentLooks * looks.Period > patience * limit;
            if (FellSilent || isReplaced())
            {
                await attempt.CancelAsync();
            }
        }
    }
}
