using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Machines;

/// <summary>A host of namespaces from which the lab's diskless machines boot; see <c>assets/netboot</c>.</summary>
/// <param name="host">The host; it is on all their networks.</param>
/// <param name="topology">The lab that it is in.</param>
public sealed class BootServer(Host host, LabTopology topology)
{
    /// <summary>Where a machine finds the boot token, once one is published.</summary>
    public const string TokenFile = "/etc/microkernel/boot-token";

    private const string Targets = "iqn.2026-01.org.example";
    private readonly string _files = Path.Combine(host.Home, "netboot");

    /// <summary>Gets the folder whose files all machines have over those of the image.</summary>
    public string Site => Path.Combine(_files, "site");

    /// <summary>Builds the initial RAM disk and starts the servers on the host, which must be on; needs root.</summary>
    /// <param name="voters">The machines that get an iSCSI disk of their own at <c>/var/lib/microkernel</c>.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public async Task StartAsync(IReadOnlyList<string> voters, CancellationToken cancellationToken)
    {
        Directory.CreateDirectory(Site);
        await File.WriteAllLinesAsync(Path.Combine(_files, "dnsmasq.conf"), Leases(voters), cancellationToken);
        await File.WriteAllTextAsync(Path.Combine(_files, "boot.ipxe"), Script(), cancellationToken);
        string[] serve =
        [
            "sh", LabPaths.OnHost(LabPaths.Asset("netboot/serve")), host.Spec.Networks[0], MachineImage.Kernel,
            MachineImage.Disk, .. voters,
        ];
        (await host.ExecuteAsync(serve, TimeSpan.FromMinutes(2), cancellationToken)).EnsureSuccess();
    }

    /// <summary>Adds a file of the server to what machines boot with from now on, as <see cref="TokenFile"/>.</summary>
    public async Task PublishTokenAsync(string file, CancellationToken cancellationToken) =>
        (await host.ExecuteAsync(["cp", file, "/run/www/boot-token"], null, cancellationToken)).EnsureSuccess();

    private IEnumerable<string> Leases(IReadOnlyList<string> voters) =>
    [
        "dhcp-boot=boot.ipxe",
        "dhcp-option=option:router",
        // iPXE's option no-pxedhcp: it waits for no second server.
        "dhcp-option=encap:175,176,1b",
        .. host.Spec.Networks.Select(network => $"dhcp-range={topology.Network(network).Prefix}.0,static,infinite"),
        .. from machine in topology.Hosts
           where machine.Machine is { IsDiskless: true }
           from card in machine.Networks.Index()
           let address = topology.Network(card.Item).AddressOf(machine)
           select $"dhcp-host={MachineCards.MacOf(machine, card.Index)},{address}"
               + (card.Index == 0 ? $",{machine.Name},set:{machine.Name}" : ""),
        .. voters.Select(voter => $"dhcp-option=tag:{voter},option:root-path,{Targets}:state-{voter}"),
    ];

    private string Script() => $$"""
        #!ipxe
        set site networks={{string.Join(',', host.Spec.Networks)}} server=${next-server} image={{Targets}}:image
        kernel http://${next-server}/vmlinuz console=ttyS0 {{QemuLine.Kernel}} ${site}
        initrd http://${next-server}/initrd
        initrd http://${next-server}/boot-token /site{{TokenFile}} ||
        boot

        """;
}
