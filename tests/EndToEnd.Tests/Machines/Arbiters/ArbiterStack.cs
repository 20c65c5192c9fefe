using System.Text.RegularExpressions;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Power;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.MachineTests.Arbiters;

/// <summary>Where the arbiter of a pair is.</summary>
public enum ArbiterPlace
{
    /// <summary>On microkernel-arbiter.</summary>
    Server,

    /// <summary>On three disks that both machines have.</summary>
    Disks,

    /// <summary>On one disk of an array, by iSCSI over two paths.</summary>
    Multipath,
}

/// <summary>Two machines with a watchdog each, an arbiter, and a service that counts on a disk of both.</summary>
internal sealed class ArbiterStack(ArbiterPlace place) : ClusterStack
{
    public const string Gateway = "gateway";

    public static readonly TimeSpan WatchdogTimeout = TimeSpan.FromSeconds(10);

    private const string Outside = "nas", Storage = "storage";

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(4);

    private static readonly DiskSpec[] Disks =
        [.. ((string[])["COUNT", "ARBITER1", "ARBITER2", "ARBITER3"])
            .Select(name => new DiskSpec(name, SizeMiB: 4) { IsShared = true })];

    public override ClusterOptions Options => new()
    {
        Name = "pair",
        KernelDrivers = [ClusterPrograms.ArbiterDriver],
        Settings = "heartbeatInterval=500ms heartbeatTimeout=3s operationTimeout=1m monitorInterval=1m",
        CoreSettings = $"watchdog: /dev/watchdog\nwatchdog-timeout: {WatchdogTimeout.TotalSeconds}s",
    };

    public static LabTopology TopologyWith(string watchdog) => new(
        [new(LabTopology.FirstRing, "10.20.1"), new(Storage, "10.30.1"), new(LabTopology.Service, "10.1.4")],
        [
            .. Enumerable.Range(1, 2).Select(number => new HostSpec(
                $"n{number}", number, [LabTopology.FirstRing, Storage, LabTopology.Service])
            {
                Machine = new MachineSpec(Disks) { Watchdog = watchdog },
            }),
            new(Outside, 9, [Storage, LabTopology.Service]),
            new(Gateway, 10, [LabTopology.Service]),
        ]);

    public IReadOnlyList<Host> Hosts => [Lab["n1"], Lab["n2"]];

    /// <summary>Gets all that the service has noted, on either host.</summary>
    public IReadOnlyList<string> Numbers => [.. Hosts.SelectMany(NumberedBlocks.AcknowledgedLines)];

    public HostService CoreOf(Host host) => Cluster[host.Name].Core;

    public Host Beside(Host host) => Hosts.Single(other => other != host);

    /// <summary>Waits until the service counts on a host, or on either; returns where.</summary>
    public async Task<Host> CountsAsync(Host? on = null)
    {
        var before = (on is null ? Hosts : [on]).ToDictionary(host => host, NumberedBlocks.Acknowledged);
        Host? Counting() => before.Keys.FirstOrDefault(host => NumberedBlocks.Acknowledged(host) > before[host]);
        await Eventually.TrueAsync(() =>
            Counting() is not null, $"the service to count on {on?.Name ?? "a host"}", (int)Patience.TotalSeconds);
        return Counting()!;
    }

    /// <summary>Waits until both vote and count on the arbiter, as a host says that is up.</summary>
    public Task WholeAsync(Host asked) => Cluster.WaitForAsync(
        asked.Name,
        status => status is { Quorate: true, Voters: 2 } && status.Nodes.All(node => node.State == NodeState.Online) &&
            status.Problems.All(problem => problem.Code != "MK-ARBITER"),
        "both online, and the arbiter in use");

    /// <summary>Returns how often a machine has booted.</summary>
    public static int Boots(Host host) => File.ReadLines(Path.Combine(host.Home, "log", "boots.log")).Count();

    /// <summary>
    /// Gives each host a first level with a board that does not answer, as one that has lost its power.
    /// </summary>
    public Task AddDeadBoardsAsync() => Cluster.Admin.ApplyAsync(string.Join("---\n", Hosts.Select(host => $$"""
        kind: FenceDevice
        metadata: { name: board-{{host.Name}} }
        spec:
          agent: fence_ipmilan
          monitorInterval: 1h
          parameters: { ip: 10.1.4.22{{host.Spec.Number}}, username: {{IpmiSimulator.User}}, password_script: /bin/hostname, lanplus: "1" }
        ---
        kind: FencingLevel
        metadata: { name: {{host.Name}}-1 }
        spec: { node: {{host.Name}}, level: 1, devices: [{ device: board-{{host.Name}} }] }

        """)));

    public override Task InstallAsync()
    {
        foreach (var host in Hosts)
        {
            // The first two find the chip set's timer and the BMC, where there is one.
            var modules = $"lpc_ich ipmi_si {host.Spec.Machine!.Watchdog}";
            new HostService(host, "boots").Install(["sh", "-c", $"echo booted; modprobe -a {modules} 2>/dev/null"]);
            if (place == ArbiterPlace.Multipath)
            {
                new HostService(host, "san").Install(["sh", "-ec", LogIn]);
            }
        }

        if (place == ArbiterPlace.Server)
        {
            new HostService(Lab[Outside], "arbiter").Install([ClusterPrograms.OnHost(ClusterPrograms.Arbiter)]);
        }

        return base.InstallAsync();
    }

    public override async Task StartAsync()
    {
        var arbiter = place switch
        {
            ArbiterPlace.Server => await AddToServerAsync(),
            ArbiterPlace.Disks =>
                $"parameters: {{ gateway: 10.1.4.10, disks: '{string.Join(',', Disks.Skip(1).Select(disk => disk.Path))}' }} }}",
            _ => await Lab[Outside].RunAsync(SanHost.Start) + "parameters: { disks: /dev/mapper/arbiter } }",
        };
        await Cluster.Admin.ApplyAsync(Manifests(arbiter));
        await WholeAsync(await CountsAsync());
    }

    private static string LogIn => $$"""
        modprobe -a iscsi_tcp sd_mod dm-multipath dm-service-time
        printf 'defaults {\n find_multipaths no\n}\nblacklist {\n devnode "^vd"\n}\n' >/etc/multipath.conf
        printf 'multipaths {\n multipath {\n wwid 360000000000000000e00000000010001\n alias arbiter\n }\n}\n' >>/etc/multipath.conf
        iscsid
        for portal in 10.30.1.9 10.1.4.9; do
            iscsiadm --mode node --targetname {{SanHost.Target}} --portal $portal --op new
            until iscsiadm --mode node --targetname {{SanHost.Target}} --portal $portal --login; do sleep 1; done
        done
        exec multipathd -d
        """;

    private async Task<string> AddToServerAsync()
    {
        var said = await Lab[Outside].RunAsync($"{ClusterPrograms.OnHost(ClusterPrograms.Arbiter)} add pair");
        return $$"""
            parameters: { gateway: 10.1.4.10, server: 10.30.1.9, fingerprint: '{{Regex.Match(said, "fingerprint=(.*)").Groups[1]}}' },
              secretParameters: { key: { secret: arbiter, key: key } } }
            ---
            kind: Secret
            metadata: { name: arbiter }
            spec: { values: { key: '{{Regex.Match(said, "key: (.*)").Groups[1]}}' } }
            """;
    }

    private string Manifests(string arbiter) => $$"""
        kind: Resource
        metadata: { name: counter }
        spec: { agent: "lsb:{{LabPaths.OnHost(LabPaths.Asset("block-counter"))}}" }
        ---
        kind: FenceDevice
        metadata: { name: arbiter }
        spec: { agent: arbiter, trustAgent: true, {{arbiter}}

        """ + string.Concat(Hosts.Select(host => $$"""
        ---
        kind: FencingLevel
        metadata: { name: {{host.Name}}-2 }
        spec: { node: {{host.Name}}, level: 2, devices: [{ device: arbiter }] }

        """));
}
