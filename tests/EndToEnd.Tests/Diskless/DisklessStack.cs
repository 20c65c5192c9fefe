using Google.Protobuf;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Machines;
using Microkernel.EndToEnd.MachineTests;
using Microkernel.EndToEnd.Power;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Diskless;

/// <summary>
/// The hosts of <c>samples/diskless</c>, set up as its page of the manual says: three voters and one without state,
/// all with the same settings. Each is a host of namespaces, or a virtual machine that boots from the network.
/// </summary>
internal sealed class DisklessStack : ClusterStack
{
    public const string Stateless = "n4";
    public const string Data = "/var/lib/microkernel";

    /// <summary>Serves what machines boot from, and is the administrator's desk and the service's client.</summary>
    private const string Server = "boot";

    private static readonly string[] Networks = [LabTopology.FirstRing, LabTopology.Service];
    public static string[] Voters => ["n1", "n2", "n3"];

    public static string[] Nodes => [.. Voters, Stateless];

    public override ClusterOptions Options => new() { Workstation = Server };

    /// <summary>Returns the lab, in which some nodes are virtual machines.</summary>
    public static LabTopology Topology(params string[] machines) => new(
        [.. Networks.Select(LabTopology.Demo.Network)],
        [
            .. Nodes.Select((name, i) => new HostSpec(name, i + 1, Networks)
            {
                Machine = machines.Contains(name) ? new MachineSpec { IsDiskless = true } : null,
            }),
            new(Server, 50, Networks),
        ]);

    public override Task InstallAsync()
    {
        Array.ForEach(Nodes, node => Install(Lab[node], new BootServer(Lab[Server], Lab.Topology)));
        return Task.CompletedTask;
    }

    /// <summary>Creates the cluster on the first host, and boots the others, to which nothing else is done.</summary>
    public override async Task FormAsync()
    {
        var server = new BootServer(Lab[Server], Lab.Topology);
        await Lab[Server].TurnOnAsync(Cancellation);
        if (Cluster.HasMachines)
        {
            await server.StartAsync(Voters, Cancellation);
        }

        await Lab["n1"].TurnOnAsync(Cancellation);
        await Cluster["n1"].ShellAsync(
            $"mkctl init lab --node n1 --address 10.20.1.1,10.1.4.1 --config {Data}/member.yaml --pki-dir {Data}/pki");
        await Cluster.TakeCertificateAsync(Lab["n1"], $"{Data}/pki");
        await Cluster.WaitForAsync(status => IsOnline(status, "n1"), "the first node online");
        await Cluster.Admin.DoAsync("apply", "-f", Scenario.Sample("diskless/nodes.yaml"));
        if (Cluster.HasMachines)
        {
            await Cluster.Admin.DoAsync(
                "set", "cluster", "heartbeatInterval=1s", "heartbeatTimeout=10s", "coreTimeout=90s",
                "operationTimeout=3m", "monitorInterval=60s", "postJoinDelay=45s");
        }

        await Cluster.Admin.ApplyAsync(string.Join("\n---\n", Nodes.Select(Fencing)));
        var token = await Cluster.Admin.DoAsync("token", "create", "--role", "boot");
        foreach (var host in Lab.Topology.Hosts)
        {
            await File.WriteAllTextAsync(Path.Combine(Settings(Lab[host.Name]), "boot-token"), token, Cancellation);
        }

        await server.PublishTokenAsync(BootServer.TokenFile, Cancellation);
        await Task.WhenAll(Nodes.Select(node => Lab[node].TurnOnAsync(Cancellation)));
        await WaitUntilWholeAsync();
    }

    /// <summary>Declares the demonstration's service, which runs on a node whenever that is there.</summary>
    public async Task ServeAsync(string preferred)
    {
        await Cluster.Admin.ApplyAsync(
            await File.ReadAllTextAsync(
                Path.Combine(LabPaths.Repository, "samples", "diskless", "service.yaml"), Cancellation)
            + $$"""
            ---
            kind: Location
            metadata: { name: preferred }
            spec: { resource: VirtualHTTP, node: {{preferred}}, score: 100000 }
            """);
        await AnswersAsync(host => host == preferred);
    }

    /// <summary>Cuts the power of the node without state, which serves; the fence device turns it on again.</summary>
    public async Task PowerCycleAsync(int times)
    {
        for (var boot = 1; boot <= times; boot++)
        {
            await Lab[Stateless].KillAsync(Cancellation);
            await RejoinedAsync(Stateless, boot);
            await AnswersAsync(host => host == Stateless);
            Assert.Equal((uint)Voters.Length, (await WaitUntilWholeAsync()).Voters);
        }
    }

    /// <summary>Cuts the power of all right after a change, and checks that all is as before afterwards.</summary>
    public async Task BlackOutAsync()
    {
        await Cluster.Admin.DoAsync("label", "http", "last=change");
        var (before, rejoins) = (await ConfigurationAsync(), await RejoinsAsync(Stateless));
        await Task.WhenAll(Nodes.Select(node => Lab.Bmc.TurnOffAsync(node, Cancellation)));

        await Task.WhenAll(Nodes.Select(node => Lab.Bmc.TurnOnAsync(node, Cancellation)));

        await RejoinedAsync(Stateless, rejoins + 1);
        await AnswersAsync(Nodes.Contains);
        await WaitUntilWholeAsync();
        Assert.Contains("last: change", before, StringComparison.Ordinal);
        Assert.Equal(before, await ConfigurationAsync());
    }

    /// <summary>Waits until the web server answers a client, with the name of a host that fits.</summary>
    public Task AnswersAsync(Func<string, bool> fits) => Eventually.TrueAsync(
        async () =>
        {
            const string Get =
                @"sleep 1; exec 3<>/dev/tcp/10.1.4.150/80; printf 'GET / HTTP/1.0\r\n\r\n' >&3; cat <&3";
            var answer = await Lab[Server].ExecuteAsync(["timeout", "5", "bash", "-ec", Get], null, Cancellation);
            return answer.ExitCode == 0 && fits(answer.Output.TrimEnd().Split('\n')[^1]);
        },
        "the service to answer from the expected host", Patience);

    /// <summary>Waits until all are online, and those that may vote do.</summary>
    public Task<GetStatusResponse> WaitUntilWholeAsync() => Cluster.WaitForAsync(
        status => status.Voters >= Voters.Length && Nodes.All(node => IsOnline(status, node)), "all nodes online");

    /// <summary>Waits until a node has rejoined so many times in all.</summary>
    public Task RejoinedAsync(string node, int times) =>
        Eventually.TrueAsync(async () => await RejoinsAsync(node) == times, $"{node} to rejoin", Patience);

    /// <summary>Returns how often a node has rejoined.</summary>
    public async Task<int> RejoinsAsync(string node)
    {
        await Task.Delay(PollInterval, Cancellation);
        var events = await Cluster.Admin.MkctlAsync("events", "--about", $"Node/{node}", "--output", "json");
        return events.ExitCode != 0
            ? -1
            : EventsJson.Parse(events.Output).Count(one => one.Code == "NodeRejoined");
    }

    private int Patience => Cluster.HasMachines ? 360 : 120;

    /// <summary>Each question costs a handshake, and an emulated processor has no time to spare.</summary>
    private TimeSpan PollInterval => TimeSpan.FromSeconds(Cluster.HasMachines ? 3 : 1);

    private static bool IsOnline(GetStatusResponse status, string node) =>
        status.Quorate && status.Nodes.Any(one => one.Name == node && one.State == NodeState.Online);

    /// <summary>The folder that a host of namespaces has as <c>/etc/microkernel</c>.</summary>
    private static string Settings(Host host) => Directory.CreateDirectory(Path.Combine(host.Home, "etc")).FullName;

    private async Task<string> ConfigurationAsync() =>
        await Cluster.Admin.DoAsync("get", "all", "--output", "yaml")
            + await Cluster.Admin.DoAsync("token", "list", "--output", "name");

    private void Install(Host host, BootServer server)
    {
        var isMachine = host.Spec.Machine is not null;
        var settings = isMachine ? Path.Combine(server.Site, "etc", "microkernel") : Settings(host);
        Directory.CreateDirectory(settings);
        File.WriteAllText(
            Path.Combine(settings, "microkerneld.yaml"),
            File.ReadAllText(Path.Combine(LabPaths.Repository, "samples", "diskless", "microkerneld.yaml"))
            + (Cluster.HasMachines ? "raft-heartbeat: 500ms\nraft-election: 5s\n" : ""));

        // A host of namespaces has a web server and a disk from the lab.
        var prepare = isMachine
            ? $"install {LabPaths.OnHost(LabPaths.Asset("httpd"))} /etc/init.d; mkdir -p /run/www; "
                + $"cp {LabPaths.OnHost(LabPaths.Asset("httpd.conf"))} /run/services; hostname >/run/www/index.html"
            : host.Name == Stateless ? $"mount -n -t tmpfs tmpfs {Data}" : ":";
        new HostService(host, ClusterPrograms.Core).Install([
            "sh", "-ec", $"{prepare}; exec \"$0\" --config /etc/microkernel/microkerneld.yaml",
            ClusterPrograms.OnHost(ClusterPrograms.Core),
        ]);
        foreach (var driver in ClusterPrograms.Drivers)
        {
            string[] agents = driver == ClusterPrograms.FencingDriver
                ? ["--agent-dir", "/usr/sbin", "--agent-dir", "/run/lab/agents"]
                : [];
            new HostService(host, driver).Install(
                [ClusterPrograms.OnHost(driver), "--driver-dir", CoreConfiguration.DriverDirectory, .. agents]);
        }
    }

    private string Fencing(string node)
    {
        var host = Lab.Topology.Host(node);
        var device = host.Machine is null
            ? "agent: fence_lab"
            : $"agent: fence_ipmilan, monitorInterval: 1h, timeout: 2m, parameters: {{ ip: {IpmiSimulator.AddressOf(host, Lab.Topology)}, username: {IpmiSimulator.User}, lanplus: '1', cipher: '3', power_wait: '1' }}, secretParameters: {{ password: {{ secret: {node}, key: password }} }}";
        return $$"""
            kind: Secret
            metadata: { name: {{node}} }
            spec: { values: { password: {{IpmiSimulator.Password}} } }
            ---
            kind: FenceDevice
            metadata: { name: power-{{node}} }
            spec: { {{device}} }
            ---
            kind: FencingLevel
            metadata: { name: {{node}}-1 }
            spec: { node: {{node}}, level: 1, devices: [{ device: power-{{node}} }], powerOn: true }
            """;
    }
}
