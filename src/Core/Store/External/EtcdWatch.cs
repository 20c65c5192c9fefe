using System.Runtime.CompilerServices;
using Etcdserverpb;
using Grpc.Core;

namespace Microkernel.Store.External;

/// <summary>
/// A watch on an external etcd that continues at another member where it broke off. A quiet member is asked whether it
/// is still there.
/// </summary>
internal sealed class EtcdWatch(EtcdConnection connection, EtcdStoreOptions options, WatchCreateRequest request)
{
    /// <summary>The number of no watch: that of answers to the question how far the member is.</summary>
    private const long NoWatch = -1;

    // Whole revisions only: after half of one there is no revision to continue from.
    private readonly WatchCreateRequest _request = new(request) { Fragment = false };
    private bool _created;

    public async IAsyncEnumerable<WatchResponse> RunAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var member = connection.Current;
        while (true)
        {
            await using (var responses = RunOnceAsync(member, cancellationToken).GetAsyncEnumerator(cancellationToken))
            {
                while (await TryNextAsync(responses, cancellationToken) is { } response)
                {
                    if (response.Canceled && connection.TryRenewLogin(response.CancelReason))
                    {
                        break;
                    }

                    Note(response);
                    bool again = response.Created && !response.Canceled && _created;
                    _created |= response.Created;
                    if (!again)
                    {
                        yield return response;
                    }

                    if (response.Canceled)
                    {
                        yield break;
                    }
                }
            }

            member = await NextMemberAsync(cancellationToken);
        }
    }

    private static async Task<WatchResponse?> TryNextAsync(
        IAsyncEnumerator<WatchResponse> responses, CancellationToken cancellationToken)
    {
        try
        {
            return await responses.MoveNextAsync() ? responses.Current : null;
        }
        catch (Exception e) when (e is RpcException or OperationCanceledException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return null;
        }
    }

    private async Task<EtcdMember> NextMemberAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                return await connection.FindAsync(cancellationToken);
            }
            catch (StoreException)
            {
                await Task.Delay(options.WatchRetryDelay, cancellationToken);
            }
        }
    }

    private async IAsyncEnumerable<WatchResponse> RunOnceAsync(
        EtcdMember member, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, member.Left);
        using var call = await connection.OpenAsync(
            member, (invoker, call) => Task.FromResult(new Watch.WatchClient(invoker).Watch(call)), end.Token);
        await call.RequestStream.WriteAsync(new WatchRequest { CreateRequest = _request }, end.Token);
        while (await MoveNextAsync(call, end.Token))
        {
            var response = call.ResponseStream.Current;
            // etcd before 3.4.25 sends these ahead of events that it has yet to send: they only show that it is there.
            if (response.WatchId != NoWatch || response.Canceled)
            {
                yield return response;
            }
        }
    }

    /// <summary>Waits for the next response; false when the stream has ended or the member does not answer.</summary>
    private async Task<bool> MoveNextAsync(
        AsyncDuplexStreamingCall<WatchRequest, WatchResponse> call, CancellationToken cancellationToken)
    {
        var next = call.ResponseStream.MoveNext(cancellationToken);
        for (bool isAsked = false; !await IsDoneAsync(next, cancellationToken); isAsked = true)
        {
            if (isAsked)
            {
                return false;
            }

            await call.RequestStream.WriteAsync(
                new WatchRequest { ProgressRequest = new WatchProgressRequest() }, cancellationToken);
        }

        return await next;
    }

    private async Task<bool> IsDoneAsync(Task next, CancellationToken cancellationToken)
    {
        if (next.IsCompleted)
        {
            return true;
        }

        using var wait = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        bool isDone = await Task.WhenAny(next, Task.Delay(options.WatchSilence, wait.Token)) == next;
        await wait.CancelAsync();
        return isDone || next.IsCompleted || cancellationToken.IsCancellationRequested;
    }

    /// <summary>Notes where a new stream has to begin.</summary>
    private void Note(WatchResponse response)
    {
        if (response.Canceled)
        {
            return;
        }

        if (response.Events.Count > 0)
        {
            _request.StartRevision = response.Events[^1].Kv.ModRevision + 1;
        }
        else if (response.Created && _request.StartRevision == 0)
        {
            _request.StartRevision = response.Header.Revision + 1;
        }
        else if (!response.Created)
        {
            _request.StartRevision = Math.Max(_request.StartRevision, response.Header.Revision + 1);
        }
    }
}
