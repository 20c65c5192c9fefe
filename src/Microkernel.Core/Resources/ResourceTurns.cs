using System.Collections.Concurrent;

namespace Microkernel.Core.Resources;

/// <summary>Lets one order or monitor at a time work on each resource of this node.</summary>
internal sealed class ResourceTurns
{
    private readonly ConcurrentDictionary<string, Turn> _turns = new();

    /// <summary>Waits for the resource's turn, and does the work.</summary>
    public async Task<T> RunAsync<T>(string resource, Func<Task<T>> work, CancellationToken ct)
    {
        var turn = _turns.GetOrAdd(resource, _ => new Turn());
        await turn.WaitAsync(ct);
        try
        {
            return await work();
        }
        finally
        {
            turn.Release();
        }
    }
}
