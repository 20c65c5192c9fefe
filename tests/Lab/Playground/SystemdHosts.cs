using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Playground;

/// <summary>Leaves two empty hosts with systemd running, on which a person installs the packages.</summary>
internal static class SystemdHosts
{
    public static LabTopology ContainersWith(string[] packages)
    {
        var all = LabTopology.ThreeAlike;
        var nodes = all.Hosts.Take(2).Select(host => host with { HasSystemd = true, Packages = packages });
        return all with { Hosts = [.. nodes, all.Host("client")] };
    }

    public static async Task<int> StartAsync(LabOptions options, CancellationToken cancellationToken)
    {
        if (SystemdImage.Missing() is { } missing)
        {
            await Console.Error.WriteLineAsync(missing, CancellationToken.None);
            return 1;
        }

        var topology = options.Topology;
        await SystemdImage.PrepareAsync(topology, cancellationToken);
        var lab = await Lab.StartAsync(options, cancellationToken);
        try
        {
            await lab.TurnOnAsync(cancellationToken);
        }
        catch
        {
            await lab.DisposeAsync();
            throw;
        }

        lab.Detach();
        foreach (var node in topology.Hosts.Where(host => host.HasSystemd))
        {
            await Console.Out.WriteLineAsync(
                $"{node.Name} is up; its simulated BMC is at {Power.IpmiSimulator.AddressOf(node, topology)}.",
                CancellationToken.None);
        }

        return 0;
    }
}
