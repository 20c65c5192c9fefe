using System.Runtime.CompilerServices;
using Microkernel.Kernel.Drivers;
using Simulation.Cluster.Calls;
using Simulation.Cluster.Faults;

namespace Simulation.Cluster.Hosts;

/// <summary>The socket of a host's driver, as its core sees it.</summary>
internal sealed class SimulatedSockets(ClusterWorld world, SimulatedHost host, TimeProvider time) : IDriverSockets
{
    private readonly Signal _changed = new();
    private readonly HashSet<string> _left = [];

    public string Folder => "/run/drivers";

    /// <summary>Has the core see what is there.</summary>
    public void Look() => _changed.Set();

    public async IAsyncEnumerable<IReadOnlySet<string>> WatchAsync([EnumeratorCancellation] CancellationToken ct)
    {
        while (true)
        {
            // The socket of a driver that was killed stays.
            if (_left.Count == 0 || world.Misreading.Mistake != PlantedMistake.DriverNotFoundAgain)
            {
                _left.UnionWith(host.Drivers.Select(driver => driver.Socket));
            }

            yield return new HashSet<string>(_left);
            await _changed.WaitAsync(TimeSpan.FromSeconds(5), time, ct);
        }
    }

    public bool Exists(string path) => _left.Contains(path);

    public void Delete(string path) => _left.Remove(path);

    public DriverChannel Open(string path, Action<int> served) => new(
        new SimulatedCalls(
            world, time, () => host.Drivers.Find(driver => driver.Socket == path)?.Endpoint, _ => false),
        Nothing.Instance);

    private sealed class Nothing : IDisposable
    {
        public static Nothing Instance { get; } = new();

        public void Dispose()
        {
        }
    }
}
