using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.EndToEnd.Chaos.Site;
using Microkernel.EndToEnd.Torture.Clients;

namespace Microkernel.EndToEnd.Chaos.Faults;

/// <summary>Clients in great numbers that all want something of one node.</summary>
/// <param name="Name">For people.</param>
/// <param name="Clients">How many, each with a connection of its own.</param>
/// <param name="Ask">What each does until it is told to end.</param>
public sealed record CrowdFault(string Name, int Clients, Func<EtcdEndpoint, int, CancellationToken, Task> Ask)
    : Fault(Name)
{
    private const int WatchesOfOne = 100;

    /// <summary>Gets every kind.</summary>
    public static IReadOnlyList<Fault> All { get; } =
    [
        new CrowdFault("1000 clients", 1000, ReadAsync),
        new CrowdFault("watch storm", 50, WatchAsync),
    ];

    /// <inheritdoc/>
    public override TimeSpan DurationMin => TimeSpan.FromSeconds(5);

    /// <inheritdoc/>
    public override TimeSpan DurationMax => TimeSpan.FromSeconds(10);

    /// <inheritdoc/>
    public override Task<Harm> DoAsync(ChaosSite site, ChaosNode victim, Random random)
    {
        var crowd = new Activity(end =>
            Task.WhenAll(Enumerable.Range(0, Clients).Select(number => VisitAsync(site, victim, number, end))));
        return Task.FromResult(new Harm(Name, () => crowd.DisposeAsync().AsTask()));
    }

    private async Task VisitAsync(ChaosSite site, ChaosNode victim, int number, CancellationToken end)
    {
        await Task.Yield();
        using var endpoint = new EtcdEndpoint(site.Lab, victim.Host.Spec);
        while (!end.IsCancellationRequested)
        {
            try
            {
                await Ask(endpoint, number, end);
            }
            catch (Exception e) when (e is RpcException or IOException or OperationCanceledException)
            {
                // Turned away, or told to end: a client comes again after a while.
                await Task.Delay(200, end).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private static async Task ReadAsync(EtcdEndpoint endpoint, int number, CancellationToken end)
    {
        var everything = new RangeRequest
        {
            Key = ByteString.CopyFromUtf8("/"),
            RangeEnd = ByteString.CopyFromUtf8("0"),
        };
        await endpoint.Keys.RangeAsync(everything, cancellationToken: end);
        await Task.Delay(1000, end);
    }

    // Every second one never reads what it asked for.
    private static async Task WatchAsync(EtcdEndpoint endpoint, int number, CancellationToken end)
    {
        using var watch = endpoint.Watches.Watch(cancellationToken: end);
        for (var count = 0; count < WatchesOfOne; count++)
        {
            var create = new WatchCreateRequest
            {
                Key = ByteString.CopyFromUtf8("/"),
                RangeEnd = ByteString.CopyFromUtf8("0"),
                PrevKv = true,
            };
            await watch.RequestStream.WriteAsync(new WatchRequest { CreateRequest = create }, end);
        }

        while (number % 2 == 0 && await watch.ResponseStream.MoveNext(end))
        {
        }

        await Task.Delay(Timeout.Infinite, end);
    }
}
