using Microkernel.EndToEnd.Clusters;

namespace Microkernel.EndToEnd.MachineTests.Stacks;

/// <summary>Drivers and fencing by IPMI for two virtual machines, n1 and n2, with a witness beside them.</summary>
public sealed class MachineStack(params IReadOnlyList<string> kernelDrivers) : ClusterStack
{
    /// <summary>Gets the names of the two machines.</summary>
    public static string[] Both => ["n1", "n2"];

    /// <summary>Emulated processors cannot keep the default timeouts.</summary>
    public override ClusterOptions Options => new()
    {
        Name = "lab",
        KernelDrivers = kernelDrivers,
        Settings = "heartbeatInterval=1s heartbeatTimeout=12s coreTimeout=60s quorumLossTimeout=20s "
            + "operationTimeout=3m monitorInterval=1m",
    };

    /// <summary>Returns the other of the two machines.</summary>
    public static string Other(string node) => Both.Single(other => other != node);

    /// <summary>Returns what a file below <c>samples/stacks</c> says.</summary>
    public static Task<string> ReadAsync(string file) =>
        File.ReadAllTextAsync(Path.Combine(LabPaths.Repository, "samples", "stacks", file), Cancellation);

    public override Task InstallAsync()
    {
        foreach (var node in Cluster.Nodes.Values)
        {
            node.InstallDriver(ClusterPrograms.Jobs);
        }

        return base.InstallAsync();
    }

    public override async Task StartAsync()
    {
        // The sample begins with the ring, which the joins have declared already.
        var fencing = (await ReadAsync("pair.yaml")).Split("---\n", 2)[1];
        // One call of the agent takes an emulated processor up to a minute.
        await Cluster.Admin.ApplyAsync(fencing.Replace(
            "  agent:", "  monitorInterval: 1h\n  timeout: 3m\n  agent:", StringComparison.Ordinal));
    }
}
