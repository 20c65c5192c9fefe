using System.Net.Sockets;
using Google.Protobuf;
using Grpc.Core;
using Simulation.Cluster.Hosts;

namespace Simulation.Cluster.Calls;

/// <summary>A process that takes calls.</summary>
/// <param name="Process">It runs there.</param>
/// <param name="Calls">What it serves.</param>
internal sealed record Endpoint(SimulatedProcess Process, CallTable Calls);

/// <summary>
/// Calls from one process to another, over a network that may be cut in either direction, or a socket of the same host.
/// </summary>
/// <param name="world">The world.</param>
/// <param name="time">The caller's clock, by which deadlines are.</param>
/// <param name="find">Finds who listens; null when nobody does.</param>
/// <param name="isCut">Whether nothing gets there (false) or back (true).</param>
internal sealed class SimulatedCalls(
    ClusterWorld world, TimeProvider time, Func<Endpoint?> find, Func<bool, bool> isCut)
    : CallInvoker
{
    /// <summary>Time after which a connection that carries nothing is given up.</summary>
    private const int KeepAliveMs = 2000;

    /// <summary>How much longer each answer is on its way.</summary>
    public int AnswerDelayMs { get; init; }

    public override AsyncUnaryCall<TResponse> AsyncUnaryCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options, TRequest request) =>
        new(CallAsync(method, options, request), Task.FromResult(new Metadata()), () => Status.DefaultSuccess, () =>
            [], () => { });

    public override AsyncServerStreamingCall<TResponse> AsyncServerStreamingCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options, TRequest request)
    {
        var given = new CancellationTokenSource();
        var stream = new SimulatedStream<TResponse>(arrive => world.Events.Plan(1, arrive));
        Carry(back: false, () => Serve(method, request, stream, given.Token), () => stream.Break("nothing gets there"));
        return new AsyncServerStreamingCall<TResponse>(
            stream, Task.FromResult(new Metadata()), () => Status.DefaultSuccess, () => [], given.Cancel);
    }

    public override TResponse BlockingUnaryCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options, TRequest request) =>
        throw new NotSupportedException();

    public override AsyncClientStreamingCall<TRequest, TResponse> AsyncClientStreamingCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options) => throw new NotSupportedException();

    public override AsyncDuplexStreamingCall<TRequest, TResponse> AsyncDuplexStreamingCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options) => throw new NotSupportedException();

    private static T Copy<T>(T message) => message is IDeepCloneable<T> cloneable ? cloneable.Clone() : message;

    private async Task<TResponse> CallAsync<TRequest, TResponse>(
        Method<TRequest, TResponse> method, CallOptions options, TRequest request)
        where TRequest : class
        where TResponse : class
    {
        var answer = new TaskCompletionSource<TResponse>(TaskCreationOptions.RunContinuationsAsynchronously);
        // Not disposed: what is on its way to the server may still look at it.
        var given = new CancellationTokenSource();
        if (options.Deadline is { } deadline)
        {
            var left = (long)Math.Ceiling((deadline - time.GetUtcNow().UtcDateTime).TotalMilliseconds);
            world.Events.Plan(
                Math.Max(0, left), () => Fail(new Status(StatusCode.DeadlineExceeded, "the deadline passed")));
        }

        await using var registration = options.CancellationToken.Register(() => Fail(
            new Status(StatusCode.Cancelled, "it was given up")));
        var copy = Copy(request);
        Carry(back: false, () => Serve(method, copy, Answer, Refuse, given.Token), Lose);
        try
        {
            return await answer.Task;
        }
        finally
        {
            given.Cancel();
        }

        void Answer(TResponse response) => Carry(back: true, () => answer.TrySetResult(response), Lose);
        void Lose() => Fail(new Status(StatusCode.Unavailable, "the connection is dead"));
        void Fail(Status status) => Refuse(new RpcException(status));
        void Refuse(RpcException error) => answer.TrySetException(error);
    }

    private void Serve<TRequest, TResponse>(
        Method<TRequest, TResponse> method, TRequest request, Action<TResponse> answer, Action<RpcException> refuse,
        CancellationToken given)
        where TRequest : class
        where TResponse : class
    {
        if (find() is not { Process.IsAlive: true } server)
        {
            Fail(new Status(
                StatusCode.Unavailable, "nobody listens", new SocketException((int)SocketError.ConnectionRefused)));
            return;
        }

        var gone = server.Process.Ended.Register(() => world.Events.Plan(
            5, () => Fail(new Status(StatusCode.Unavailable, "the connection broke"))));
        server.Process.Do(() => _ = RunAsync());

        void Fail(Status status) => refuse(new RpcException(status));

        async Task RunAsync()
        {
            try
            {
                var handler = server.Calls.Find<UnaryServerMethod<TRequest, TResponse>>(method)
                    ?? server.Calls.FindRecoding(method)
                    ?? throw new RpcException(new Status(StatusCode.Unimplemented, method.FullName));
                answer(Copy(await handler(request, new CallContext(method.FullName, given))));
            }
            catch (RpcException e)
            {
                Carry(back: true, () => refuse(new(new Status(e.StatusCode, e.Status.Detail), e.Trailers)), () => { });
            }
#pragma warning disable CA1031 // Whatever a service throws is a finding.
            catch (Exception e) when (e is not OperationCanceledException)
#pragma warning restore CA1031
            {
                world.Check(false, "services answer", $"{method.FullName} throws {e}");
            }
            catch (OperationCanceledException)
            {
                Carry(back: true, () => Fail(new Status(StatusCode.Cancelled, "it was given up")), () => { });
            }
            finally
            {
                await gone.DisposeAsync();
            }
        }
    }

    private void Serve<TRequest, TResponse>(
        Method<TRequest, TResponse> method, TRequest request, SimulatedStream<TResponse> stream,
        CancellationToken given)
        where TRequest : class
        where TResponse : class
    {
        if (find() is not { Process.IsAlive: true } server)
        {
            stream.Break("nobody listens");
            return;
        }

        server.Process.Ended.Register(() => world.Events.Plan(5, () => stream.Break("the connection broke")));
        server.Process.Do(() => _ = RunAsync());

        async Task RunAsync()
        {
            try
            {
                await server.Calls.Find<ServerStreamingServerMethod<TRequest, TResponse>>(method)!(
                    Copy(request), stream, new CallContext(method.FullName, given));
            }
            catch (RpcException e)
            {
                stream.Break(e.Status.Detail, e.StatusCode);
            }
#pragma warning disable CA1031 // Whatever a service throws is a finding.
            catch (Exception e) when (e is not OperationCanceledException)
#pragma warning restore CA1031
            {
                world.Check(false, "services answer", $"{method.FullName} throws {e}");
            }
            catch (OperationCanceledException)
            {
                // The reader is gone.
            }
        }
    }

    /// <summary>
    /// Carries something there or back; what is lost on the way is sent again until the connection is given up.
    /// </summary>
    private void Carry(bool back, Action arrive, Action lose)
    {
        if (!isCut(back))
        {
            world.Events.Plan(world.Random.Next(3) + (back ? AnswerDelayMs : 0), arrive);
            return;
        }

        world.Events.Plan(KeepAliveMs, () =>
        {
            if (isCut(back))
            {
                lose();
            }
            else
            {
                arrive();
            }
        });
    }
}
