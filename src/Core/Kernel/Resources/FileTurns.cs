using Microkernel.Kernel.Threading;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Keeps an agent from reading a file while it has earlier contents for the sake of another resource. First come, first
/// served; a turn covers all its paths at once, so no two wait for each other. It needs a serial context.
/// </summary>
internal sealed class FileTurns
{
    private readonly List<Turn> _turns = [];

    /// <summary>Waits for a turn, which lasts until the result is disposed; null where none is needed.</summary>
    /// <param name="resource">Whose turn it is. While it replaces files, its own calls do not wait.</param>
    /// <param name="read">The paths that its agent may read.</param>
    /// <param name="replaced">Those of them that get earlier contents.</param>
    /// <param name="ct">Ends the waiting.</param>
    public async Task<IDisposable?> EnterAsync(
        string resource, HashSet<string> read, HashSet<string> replaced, CancellationToken ct)
    {
        if (read.Count == 0 || _turns.Exists(own => own.Resource == resource && own.Replaced.Count > 0))
        {
            return null;
        }

        var before = _turns.FindAll(other => other.Replaced.Overlaps(read) || replaced.Overlaps(other.Read));
        var turn = new Turn(_turns, resource, read, replaced);
        _turns.Add(turn);
        try
        {
            foreach (var other in before)
            {
                await other.Ended.Task.WaitHereAsync(ct);
            }

            return turn;
        }
        catch (OperationCanceledException)
        {
            turn.Dispose();
            throw;
        }
    }

    private sealed record Turn(List<Turn> All, string Resource, HashSet<string> Read, HashSet<string> Replaced)
        : IDisposable
    {
        public TaskCompletionSource Ended { get; } = new();

        public void Dispose()
        {
            All.Remove(this);
            Ended.TrySetResult();
        }
    }
}
