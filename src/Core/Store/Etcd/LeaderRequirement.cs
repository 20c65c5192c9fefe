using Grpc.Core;
using Grpc.Core.Interceptors;
using Microkernel.Store.Replication;

namespace Microkernel.Store.Etcd;

/// <summary>
/// Serves clients that ask for a member with a leader (metadata <c>hasleader</c>, clientv3's <c>WithRequireLeader</c>):
/// while there is none they get an error instead of silence, and can turn to another member.
/// </summary>
internal sealed class LeaderRequirement(IReplicatedLog log, StoreOptions options, TimeProvider time) : Interceptor
{
    /// <summary>
    /// Looks without a leader, in a row, that end a stream: opening it again costs more than a short election.
    /// </summary>
    private const int LooksMax = 3;

    public override Task<TResponse> UnaryServerHandler<TRequest, TResponse>(
        TRequest request, ServerCallContext context, UnaryServerMethod<TRequest, TResponse> continuation)
    {
        Check(context);
        return continuation(request, context);
    }

    public override Task ServerStreamingServerHandler<TRequest, TResponse>(
        TRequest request, IServerStreamWriter<TResponse> responseStream, ServerCallContext context,
        ServerStreamingServerMethod<TRequest, TResponse> continuation)
    {
        Check(context);
        return continuation(request, responseStream, context);
    }

    /// <summary>
    /// Runs a stream that lasts; its token fires when the client has gone, or wants a leader and there is none.
    /// </summary>
    /// <exception cref="StoreException">There was no leader for
    /// <see cref="StoreOptions.LeaderlessStreamTimeout"/>.</exception>
    public async Task RunAsync(ServerCallContext context, Func<CancellationToken, Task> stream)
    {
        if (!IsAsked(context))
        {
            await stream(context.CancellationToken);
            return;
        }

        Check(context);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(context.CancellationToken);
        var watching = EndWithoutLeaderAsync(end);
        try
        {
            await stream(end.Token);
        }
        catch (OperationCanceledException) when (!context.CancellationToken.IsCancellationRequested)
        {
            // There is no leader, which is what the client is told.
        }
        finally
        {
            await end.CancelAsync();
        }

        if (await watching)
        {
            throw new StoreException(StoreError.NoLeader);
        }
    }

    private static bool IsAsked(ServerCallContext context) => context.RequestHeaders.GetValue("hasleader") == "true";

    private void Check(ServerCallContext context)
    {
        if (IsAsked(context) && log.LeaderId == 0)
        {
            throw new StoreException(StoreError.NoLeader);
        }
    }

    /// <summary>Ends a stream when there is no leader for long; false when it ended by itself.</summary>
    private async Task<bool> EndWithoutLeaderAsync(CancellationTokenSource end)
    {
        using var timer = new PeriodicTimer(options.LeaderlessStreamTimeout / LooksMax, time);
        int without = 0;
        try
        {
            while (without < LooksMax)
            {
                await timer.WaitForNextTickAsync(end.Token);
                without = log.LeaderId == 0 ? without + 1 : 0;
            }
        }
        catch (OperationCanceledException)
        {
            return false;
        }

        await end.CancelAsync();
        return true;
    }
}
