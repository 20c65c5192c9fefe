using Microkernel.Linearizability;

namespace Microkernel.EndToEnd.Torture.Clients;

/// <summary>A client that asks one member after the other, one request at a time.</summary>
/// <param name="number">Its number in the history.</param>
/// <param name="members">The members that it asks.</param>
/// <param name="recorder">Gets what it asks and is told.</param>
/// <param name="options">Says how often, and for which keys.</param>
public sealed class TortureClient(
    int number, IReadOnlyList<EtcdEndpoint> members, HistoryRecorder recorder, TortureOptions options)
{
    private readonly Random _random = new((options.Seed * 1000) + number);

    /// <summary>Asks until cancelled; the last request is finished.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            var member = members[_random.Next(members.Count)];
            var operation = recorder.Draw(number, DrawKind(), KeyOf(_random.Next(options.Keys)));
            await recorder.RecordAsync(member, operation, options.Patience);
            await Task.Delay(options.ThinkTimeMax * _random.NextDouble(), CancellationToken.None);
        }
    }

    /// <summary>Reads every key of every member.</summary>
    public async Task ReadAllAsync(TimeSpan patience)
    {
        foreach (var member in members)
        {
            for (var key = 0; key < options.Keys; key++)
            {
                var operation = recorder.Draw(number, OperationKind.Get, KeyOf(key));
                await recorder.RecordAsync(member, operation, patience);
            }
        }
    }

    private string KeyOf(int key) => $"{options.KeyPrefix}{(char)('a' + key)}";

    private OperationKind DrawKind() => _random.Next(20) switch
    {
        < 7 => OperationKind.Put,
        < 14 => OperationKind.Get,
        < 18 => OperationKind.Cas,
        _ => OperationKind.Delete,
    };
}
