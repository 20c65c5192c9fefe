using Etcdserverpb;
using Google.Protobuf;
using Microkernel.EndToEnd.Chaos.Site;
using Microkernel.EndToEnd.Torture;
using Microkernel.EndToEnd.Torture.Clients;
using Microkernel.EndToEnd.Torture.Judging;

namespace Microkernel.EndToEnd.Chaos.Rounds;

/// <summary>Clients that write and read throughout a round, to see that nothing acknowledged is lost.</summary>
public sealed class RoundClients : IAsyncDisposable
{
    private static readonly TimeSpan LastReadsTimeout = TimeSpan.FromSeconds(20);
    private readonly CancellationTokenSource _end = new();
    private readonly HistoryRecorder _recorder = new();
    private readonly TortureOptions _options;
    private readonly EtcdEndpoint[] _endpoints;
    private readonly long _since;
    private readonly Task _running;

    private RoundClients(ChaosSite site, int round, long since)
    {
        _since = since;
        _endpoints = [.. site.Nodes.Select(node => node.Endpoint)];
        _options = new TortureOptions
        {
            Clients = 3,
            Keys = 4,
            KeyPrefix = $"{round}-",
            Seed = round,
            ThinkTimeMax = TimeSpan.FromMilliseconds(100),
        };
        _running = Task.WhenAll(Enumerable.Range(1, _options.Clients)
            .Select(number => new TortureClient(number, _endpoints, _recorder, _options).RunAsync(_end.Token)));
    }

    /// <summary>Starts them; their keys are new in each round.</summary>
    public static async Task<RoundClients> StartAsync(ChaosSite site, int round, CancellationToken cancellationToken)
    {
        var read = new RangeRequest { Key = ByteString.CopyFromUtf8(EtcdOperations.Prefix) };
        var now = await site.Nodes[0].Endpoint.Keys.RangeAsync(read, cancellationToken: cancellationToken);
        return new RoundClients(site, round, now.Header.Revision);
    }

    /// <summary>Ends them, reads everything of every node, and returns the promises that were broken.</summary>
    public async Task<IReadOnlyList<string>> JudgeAsync(CancellationToken cancellationToken)
    {
        await _end.CancelAsync();
        await _running;
        await new TortureClient(_options.Clients + 1, _endpoints, _recorder, _options).ReadAllAsync(LastReadsTimeout);
        var events = await StoredEvents.ReadAsync(_endpoints[0], _options.KeyPrefix, _since, cancellationToken);
        return Verdict.Of(_recorder.Operations, events);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _end.CancelAsync();
        await _running;
        _end.Dispose();
    }
}
