using System.Diagnostics;
using Etcdserverpb;
using Grpc.Core;
using Grpc.Health.V1;
using Microkernel.EndToEnd.Topology;
using Microkernel.EndToEnd.Torture.Clients;

namespace Microkernel.EndToEnd.Load.Watching;

/// <summary>Asks a core ten times a second whether it has a quorum.</summary>
public sealed class QuorumWatch : IAsyncDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100), AnswerTimeout = TimeSpan.FromSeconds(2);
    private readonly CancellationTokenSource _end = new();
    private readonly EtcdEndpoint _endpoint;
    private readonly Maintenance.MaintenanceClient _maintenance;
    private readonly Task _running;
    private long _lostTicks;

    /// <summary>Starts to ask.</summary>
    public QuorumWatch(Lab lab, HostSpec host)
    {
        Host = host;
        _endpoint = new EtcdEndpoint(lab, host);
        _maintenance = new Maintenance.MaintenanceClient(_endpoint.Invoker);
        _running = Task.Run(() => RunAsync(new Health.HealthClient(_endpoint.Invoker)));
    }

    /// <summary>Gets the host of the core.</summary>
    public HostSpec Host { get; }

    /// <summary>Gets how long, all in all, it had none. A core that does not answer says neither.</summary>
    public TimeSpan Lost => Stopwatch.GetElapsedTime(0, Interlocked.Read(ref _lostTicks));

    /// <summary>Gets the way in for clients.</summary>
    public EtcdEndpoint Endpoint => _endpoint;

    /// <summary>Returns the term and the leader, as the core knows them; null when it does not answer.</summary>
    public async Task<StatusResponse?> RaftAsync(CancellationToken cancellationToken)
    {
        try
        {
            var deadline = DateTime.UtcNow + AnswerTimeout;
            return await _maintenance.StatusAsync(new StatusRequest(), null, deadline, cancellationToken);
        }
        catch (RpcException) when (!cancellationToken.IsCancellationRequested)
        {
            return null;
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _end.CancelAsync();
        await _running;
        _endpoint.Dispose();
        _end.Dispose();
    }

    private async Task RunAsync(Health.HealthClient health)
    {
        long? lostSince = null;
        while (!_end.IsCancellationRequested)
        {
            var (status, now) = (await AskAsync(health), Stopwatch.GetTimestamp());
            if (lostSince is { } since)
            {
                Interlocked.Add(ref _lostTicks, now - since);
            }

            lostSince = status == HealthCheckResponse.Types.ServingStatus.NotServing ? now : null;
            await Task.Delay(Interval, _end.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static async Task<HealthCheckResponse.Types.ServingStatus?> AskAsync(Health.HealthClient health)
    {
        try
        {
            var request = new HealthCheckRequest { Service = "quorum" };
            return (await health.CheckAsync(request, deadline: DateTime.UtcNow + AnswerTimeout)).Status;
        }
        catch (RpcException)
        {
            return null;
        }
    }
}
