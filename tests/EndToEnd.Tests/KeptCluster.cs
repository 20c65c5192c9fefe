using Microkernel.EndToEnd.Clusters;

namespace Microkernel.EndToEnd;

/// <summary>A fixture that keeps a cluster from one test to the next.</summary>
public sealed class KeptCluster : IAsyncDisposable
{
    private Cluster? _cluster;

    /// <summary>Returns the cluster; the first test starts it.</summary>
    public async Task<T> GetAsync<T>(Func<Task<T>> start)
        where T : Cluster => (T)(_cluster ??= await start());

    /// <summary>Ends the cluster. A further test gets a new one.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_cluster is { } ended)
        {
            _cluster = null;
            await ended.DisposeAsync();
        }
    }
}
