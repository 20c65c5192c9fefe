using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Power;
using Microkernel.EndToEnd.Systemd;

namespace Microkernel.EndToEnd;

/// <summary>The nodes of a cluster as hosts with systemd.</summary>
internal static class SystemdNodes
{
    extension(Cluster cluster)
    {
        public IReadOnlyList<SystemdHost> Hosts => [.. cluster.Nodes.Values.Select(node => (SystemdHost)node.Host)];

        /// <summary>Gets the nodes that are no witness.</summary>
        public IReadOnlyList<SystemdHost> Servers => [.. cluster.Hosts.Where(host => !cluster[host.Name].IsWitness)];

        /// <summary>Returns a node other than this one that can serve.</summary>
        public SystemdHost Beside(SystemdHost host) => cluster.Servers.First(other => other != host);

        /// <summary>Gives each node its BMC as a fence device.</summary>
        public Task FenceByIpmiAsync() => cluster.Admin.ShellAsync(string.Concat(cluster.Hosts.Select(host => $"""
            echo {IpmiSimulator.Password} | mkctl create fence-device bmc-{host.Name} fence_ipmilan \
                --node {host.Name} --secret password ip={IpmiSimulator.AddressOf(host.Spec, cluster.Lab.Topology)} \
                username={IpmiSimulator.User} lanplus=1 cipher=3

            """)));
    }
}
