using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Clusters;

/// <summary>Puts Microkernel onto the nodes of a lab.</summary>
public static class Installation
{
    private const string Install =
        "apt-get update --quiet; apt-get install --yes --quiet --no-install-recommends microkernel";

    /// <summary>Gives the hosts without systemd the daemons as services, which start when they boot.</summary>
    public static void InstallServices(this Cluster cluster)
    {
        HostSpec[] members = [.. cluster.Nodes.Values.Select(node => node.Host.Spec).Where(host => !host.HasSystemd)];
        foreach (var member in members)
        {
            cluster[member.Name].InstallServices();
            if (cluster.Options.Store == ClusterStore.Etcd)
            {
                EtcdService.Install(cluster.Lab[member.Name], members, cluster.Lab.Topology);
            }
        }
    }

    /// <summary>Installs the packages on a running host with systemd.</summary>
    public static Task InstallPackagesAsync(this ClusterNode node) => node.ShellAsync(node.Host.Spec.Machine switch
    {
        null => Install,
        { IsStock: true } => InstallOnStock(),
        _ => Unpack(),
    });

    /// <summary>
    /// Returns what installs a virtual machine: apt, and programs that are no machine code, take minutes there.
    /// </summary>
    private static string Unpack()
    {
        string[] drivers = [.. ClusterPrograms.Drivers, ClusterPrograms.DrbdDriver];
        return $"""
            for package in microkernel-core {string.Join(' ', drivers)}; do
                dpkg-deb --fsys-tarfile /srv/packages/"$package"_*.deb | tar --extract --keep-directory-symlink --directory /
            done
            ln -sf {ClusterPrograms.OnHost(ClusterPrograms.Client)} /usr/bin
            ln -sf {string.Join(' ', drivers.Select(ClusterPrograms.OnHost))} /usr/lib/microkernel
            systemctl enable --now {string.Join(' ', drivers)}
            """;
    }

    /// <summary>The packages must not see systemd, since each reload takes an emulated processor 10 seconds.</summary>
    private static string InstallOnStock() => $"""
        ln -sfn {LabPaths.OnHost(SystemdImage.Packages)} /srv/packages
        unshare --mount sh -ec 'mount -t tmpfs none /run/systemd
            {Install} {ClusterPrograms.DrbdDriver} {ClusterPrograms.LibvirtDriver} microkernel-etcd-gateway'
        systemctl daemon-reload
        systemctl start multi-user.target
        """;
}
