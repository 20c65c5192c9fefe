using Microkernel.Kernel.Drivers;
using Simulation.Cluster.Calls;
using Simulation.Cluster.Faults;

namespace Simulation.Cluster.Hosts;

/// <summary>The socket of a host's driver, as its core sees it.</summary>
internal sealed class SimulatedSockets(ClusterWorld world, SimulatedHost host, TimeProvider time) : IDriverSockets
{
    private readonly HashSet<string> _left = [];
    private bool _hasFound;

    public event Action? Changed;

    /// <summary>The last line that the core has listened on beside each socket.</summary>
    public Dictionary<string, SimulatedIdleLine> IdleLines { get; } = [];

    public string Folder => "/run/drivers";

    /// <summary>Has the core see what is there.</summary>
    public void Look() => Changed?.Invoke();

    public DriverListing Scan()
    {
        // The socket of a driver that was killed stays.
        if (!_hasFound || world.Misreading.Mistake != PlantedMistake.DriverNotFoundAgain)
        {
            _left.UnionWith(host.Drivers.Where(driver => !driver.IsIdle).Select(driver => driver.Socket));
            _hasFound = _left.Count > 0;
        }

        return new DriverListing([.. _left], [.. host.AgentClasses], [.. host.RemovedDrivers]);
    }

    public void Remember(string driver, IEnumerable<string> agentClasses) => host.AgentClasses.UnionWith(agentClasses);

    public IIdleLine ListenForIdle(string path)
    {
        IdleLines[path] = new SimulatedIdleLine(host.Core!.Process, time);
        return IdleLines[path];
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
