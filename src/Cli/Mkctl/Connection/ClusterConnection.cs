using System.Net.Sockets;
using Grpc.Core;
using Grpc.Net.Client;
using Microkernel.Cli.Failures;
using Microkernel.Rpc;
using Microkernel.Security.Tls;
using Microkernel.V1;

namespace Microkernel.Cli.Connection;

/// <summary>
/// Calls a cluster through any of its servers, the one that answered last first. A change is sent to one server at a
/// time, and only to one that has just answered. While servers answer that there is no leader, they are asked again for
/// a few seconds, which is what an election takes.
/// </summary>
/// <remarks>
/// Calls have no deadline: gRPC compares that with the time of day. A timer cancels them, which the server sees too.
/// </remarks>
internal sealed class ClusterConnection(
    IReadOnlyList<ServerAddress> servers, ClientCredentials credentials, TimeSpan timeout, TimeProvider time,
    TlsOptionsFactory? secure = null)
    : IDisposable
{
    private static readonly TimeSpan RetryTime = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(250);

    /// <summary>So long a server has to itself, and so long after an answer it is taken to be there.</summary>
    private static readonly TimeSpan HeadStartMax = TimeSpan.FromSeconds(2);

    /// <summary>About the longest that a timer takes.</summary>
    private static readonly TimeSpan TimerMax = TimeSpan.FromDays(40);

    private readonly Dictionary<ServerAddress, GrpcChannel> _channels = [];
    private readonly Lazy<TlsOptionsFactory?> _tls = new(() => secure ?? credentials.Secure(time));
    private (ServerAddress Server, long At)? _answered;

    /// <summary>Gets the servers, as they were named.</summary>
    public IReadOnlyList<ServerAddress> Servers => servers;

    /// <summary>Makes a call that ends with one answer.</summary>
    /// <param name="call">Starts the call.</param>
    /// <param name="cancellation">Ends it early.</param>
    /// <param name="isRead">Whether the call changes nothing, so that several servers may get it.</param>
    /// <exception cref="CommandFailure">It failed; the failure says what to do.</exception>
    public Task<T> CallAsync<T>(
        Func<CallInvoker, CallOptions, AsyncUnaryCall<T>> call, CancellationToken cancellation, bool isRead = false)
    {
        return InRoundsAsync(
            async (round, limit) => isRead
                ? await round.FirstAsync((server, ct) => AskAsync(server, isRead, Answer, ct), limit)
                : await OneByOneAsync(round, servers.Count > 1, server => ChangeAsync(server, limit), limit),
            cancellation);

        async Task<T> Answer(CallInvoker invoker, CallOptions options)
        {
            using var started = call(invoker, options);
            return await started;
        }

        async Task<T> ChangeAsync(ServerAddress server, CancellationToken limit)
        {
            try
            {
                return await AskAsync(server, isRead: false, Answer, limit);
            }
            catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
            {
                throw RpcFailures.Silence([server], timeout, mayBeDone: true);
            }
        }
    }

    /// <summary>Reads a stream to its end, however long; it is not repeated once an answer has come.</summary>
    /// <param name="call">Starts the call.</param>
    /// <param name="take">Takes each answer.</param>
    /// <param name="cancellation">Ends it early.</param>
    /// <exception cref="CommandFailure">It failed; the failure says what to do.</exception>
    public Task ReadAsync<T>(
        Func<CallInvoker, CallOptions, AsyncServerStreamingCall<T>> call, Action<T> take,
        CancellationToken cancellation)
    {
        return InRoundsAsync((round, limit) => OneByOneAsync(round, looks: true, StreamAsync, limit), cancellation);

        async Task<bool> StreamAsync(ServerAddress server)
        {
            var begun = false;
            try
            {
                return await AskAsync(
                    server, isRead: true,
                    async (invoker, options) =>
                    {
                        using var started = call(invoker, options);
                        while (await started.ResponseStream.MoveNext(cancellation))
                        {
                            begun = true;
                            take(started.ResponseStream.Current);
                        }

                        return true;
                    },
                    cancellation);
            }
            catch (PassedOverException) when (begun)
            {
                throw RpcFailures.Broken(server, isRead: true);
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var channel in _channels.Values)
        {
            channel.Dispose();
        }
    }

    private async Task<T> InRoundsAsync<T>(
        Func<ServerRound, CancellationToken, Task<(ServerAddress Server, T Answer)?>> ask,
        CancellationToken cancellation)
    {
        using var timer = new CancellationTokenSource(timeout < TimerMax ? timeout : TimerMax, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation, timer.Token);
        var headStart = timeout / servers.Count < HeadStartMax ? timeout / servers.Count : HeadStartMax;
        (long Since, ServerRound Round)? leaderless = null;
        while (true)
        {
            var round = new ServerRound(servers.OrderBy(server => server != _answered?.Server), headStart, time);
            try
            {
                if (await ask(round, limit.Token) is var (server, answer))
                {
                    _answered = (server, time.GetTimestamp());
                    return answer;
                }

                leaderless = round.Has(PassedOver.NoLeader) ? (leaderless?.Since ?? time.GetTimestamp(), round) : null;
                if (leaderless is var (since, _)
                    ? time.GetElapsedTime(since) + RetryDelay >= RetryTime
                    : !round.Has(PassedOver.Silent))
                {
                    throw RpcFailures.Unreachable(round.Passed);
                }

                await Task.Delay(RetryDelay, time, limit.Token);
            }
            catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
            {
                throw leaderless is var (_, last)
                    ? RpcFailures.Unreachable(last.Passed)
                    : RpcFailures.Silence(
                        [.. servers.Where(round.MayBeBusy).DefaultIfEmpty(servers[0])], timeout, mayBeDone: false);
            }
        }
    }

    /// <summary>Gives what must not be sent twice to one server after the other, until one takes it.</summary>
    /// <param name="round">The servers that are left.</param>
    /// <param name="looks">Whether a server must answer a question first.</param>
    /// <param name="send">Sends it.</param>
    /// <param name="limit">Ends the questions.</param>
    private async Task<(ServerAddress, T)?> OneByOneAsync<T>(
        ServerRound round, bool looks, Func<ServerAddress, Task<T>> send, CancellationToken limit)
    {
        while (round.Left is [var next, ..])
        {
            var isThere = !looks
                || (_answered is var (last, at) && last == next && time.GetElapsedTime(at) < HeadStartMax);
            if ((isThere ? next : (await round.FirstAsync(LookAsync, limit))?.Server) is not { } server)
            {
                break;
            }

            try
            {
                return (server, await send(server));
            }
            catch (PassedOverException e)
            {
                round.PassOver(e);
            }
        }

        return null;
    }

    /// <summary>
    /// Asks what anybody may ask and what costs a server nothing. A refusal shows as well that it is there.
    /// </summary>
    private Task<bool> LookAsync(ServerAddress server, CancellationToken cancellation) => AskAsync(
        server, isRead: true,
        async (invoker, options) =>
        {
            try
            {
                await new IdentityService.IdentityServiceClient(invoker)
                    .GetAuthoritiesAsync(new GetAuthoritiesRequest(), options);
            }
            catch (RpcException e) when (e.Status.DebugException is null && e.StatusCode != StatusCode.Cancelled)
            {
                // It has answered.
            }

            return true;
        },
        cancellation);

    /// <exception cref="PassedOverException">The server has done nothing, and another may be asked.</exception>
    private async Task<T> AskAsync<T>(
        ServerAddress server, bool isRead, Func<CallInvoker, CallOptions, Task<T>> run, CancellationToken cancellation)
    {
        var began = time.GetTimestamp();
        try
        {
            return await run(
                new UntypedCallInvoker(ChannelTo(server).CreateCallInvoker()),
                new CallOptions(Headers(server), cancellationToken: cancellation));
        }
        catch (RpcException e)
        {
            cancellation.ThrowIfCancellationRequested();
            throw RpcFailures.Translate(e, server, time.GetElapsedTime(began), isRead);
        }
    }

    // A token is for hosts that are known by their certificate.
    private Metadata? Headers(ServerAddress server) =>
        credentials is { Token: { } token, Insecure: false } && server.EndPoint is not UnixDomainSocketEndPoint
            ? new Metadata { { "authorization", $"Bearer {token}" } }
            : null;

    private GrpcChannel ChannelTo(ServerAddress server)
    {
        if (!_channels.TryGetValue(server, out var channel))
        {
            channel = ServerChannel.Create(
                server, timeout, server.EndPoint is UnixDomainSocketEndPoint ? null : _tls.Value);
            _channels.Add(server, channel);
        }

        return channel;
    }
}
