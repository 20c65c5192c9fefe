using System.Diagnostics;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Machines;
using Microkernel.EndToEnd.Power;
using Microkernel.EndToEnd.Probing;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Systemd.Stacks;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Systemd;

/// <summary>
/// A cluster that was set up as the README says, on hosts with systemd: fenced by IPMI, it runs a stack for a client
/// that counts.
/// </summary>
public sealed class SystemdCluster : IAsyncDisposable
{
    // A user namespace gives no real-time priority, so a busy machine delays heartbeats.
    internal const string OfContainers = "heartbeatInterval=500ms heartbeatTimeout=10s";

    private const string OfMachines =
        "heartbeatInterval=1s heartbeatTimeout=30s coreTimeout=3m operationTimeout=5m monitorInterval=1m";

    // Twenty heartbeats of Raft a second would keep an emulated processor busy, and so would starting drivers.
    private const string StartBesideMachines =
        "printf 'raft-heartbeat: 500ms\\nraft-election: 5s\\ndriver-idle: never\\n' >>/etc/microkernel/microkerneld.yaml; systemctl enable --now microkerneld";

    private const string Install =
        "apt-get update --quiet; apt-get install --yes --quiet --no-install-recommends microkernel";

    private readonly Lab _lab;
    private LineFeed<ProbeAnswer>? _client;

    private SystemdCluster(Lab lab, ServiceStack stack)
    {
        (_lab, Stack, Hosts) =
            (lab, stack, [.. lab.Topology.Hosts.Select(host => lab[host.Name]).OfType<SystemdHost>()]);
        Admin = new Workstation(lab, Hosts);
    }

    /// <summary>Gets the lab.</summary>
    public Lab Lab => _lab;

    /// <summary>Gets what it runs.</summary>
    public ServiceStack Stack { get; }

    /// <summary>Gets the nodes.</summary>
    public IReadOnlyList<SystemdHost> Hosts { get; }

    /// <summary>Gets the nodes that are no witness.</summary>
    public IReadOnlyList<SystemdHost> Servers => [.. Hosts.Take(Stack.ServersMax)];

    /// <summary>Gets where commands are typed.</summary>
    public Workstation Admin { get; }

    /// <summary>Gets the numbers that the client has got; one that is there twice is a lost write.</summary>
    public IReadOnlyList<string> Numbers => [.. Answers.Select(answer => answer.Body!.Split(' ')[1])];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IEnumerable<ProbeAnswer> Answers => _client!.Seen().Where(answer => answer.IsGood);

    /// <summary>Boots hosts with nothing of ours on them, and a client; or skips the test.</summary>
    public static async Task<SystemdCluster> BootAsync(ServiceStack stack, int hosts)
    {
        var nodes = LabTopology.ThreeAlike.Hosts.Take(hosts).Select(host => host with { HasSystemd = true })
            .Select((host, index) => index < stack.ServersMax ? stack.Equip(host) : host).ToList();
        var machines = nodes.Count(host => host.Machine is not null);
        var missing = await LabRequirements.MissingAsync() ?? ClusterPrograms.Missing() ?? SystemdImage.Missing()
            ?? (machines > 0 ? MachineRequirements.Missing(machines) : null);
        Assert.SkipWhen(missing is not null, missing ?? "");
        var topology = LabTopology.ThreeAlike with { Hosts = [.. nodes, LabTopology.ThreeAlike.Host("client")] };
        await SystemdImage.PrepareAsync(topology, Cancellation);
        var cluster = new SystemdCluster(await TestLab.StartAsync(topology), stack);
        return await cluster.OrEndAsync(() => cluster._lab.TurnOnAsync(Cancellation));
    }

    /// <summary>Returns a cluster of two hosts or three whose service answers the client.</summary>
    public static async Task<SystemdCluster> StartAsync(ServiceStack stack, int hosts = 2)
    {
        var cluster = await BootAsync(stack, hosts);
        return await cluster.OrEndAsync(async () =>
        {
            await cluster.FormAsync();
            cluster._client = await stack.StartClientAsync(cluster);
            await cluster.SettleAsync();
        });
    }

    /// <summary>Returns the cluster on hosts that are running already.</summary>
    public static SystemdCluster On(Lab lab, ServiceStack stack) => new(lab, stack);

    /// <summary>Installs all hosts, has them form the cluster, and declares the stack.</summary>
    public async Task FormAsync()
    {
        await Task.WhenAll(Hosts.Select(InstallAsync));
        await FoundAsync();
        await Stack.CreateAsync(this);
    }

    /// <summary>Installs what a new host needs.</summary>
    public async Task InstallAsync(SystemdHost host)
    {
        var install = host.Spec.Machine switch
        {
            null => Install,
            { IsStock: true } => InstallOnStock(),
            _ => Unpack(),
        };
        await host.ShellAsync(install, Cancellation);
        if (Servers.Contains(host))
        {
            await Stack.PrepareAsync(host);
        }
    }

    /// <summary>Runs <c>mkctl init</c> or <c>join</c> for a host, and returns what it prints.</summary>
    public async Task<string> EnterAsync(SystemdHost host, string command)
    {
        if (!Servers.Contains(host) && !command.Contains(" --witness", StringComparison.Ordinal))
        {
            command += " --witness";
        }

        if (Hosts[0].Spec.Machine is null)
        {
            return await host.ShellAsync(command, Cancellation);
        }

        command += $" --address {_lab.Topology.Network(LabTopology.Service).AddressOf(host.Spec)}";
        if (host.Spec.Machine is null)
        {
            return await host.ShellAsync($"{command} --no-start; {StartBesideMachines}", Cancellation);
        }

        // On a busy machine an emulated mkctl runs into its own timeouts: the workstation makes the host's files.
        if (!command.Contains(" --node ", StringComparison.Ordinal))
        {
            command += $" --node {host.Name}";
        }

        var said = await Admin.ShellAsync(
            $"{command} --no-start; tar --create --remove-files --directory etc --file node.tar $(ls etc)");
        File.Move(Path.Combine(Admin.Host.Home, "node.tar"), Path.Combine(host.Home, "node.tar"), overwrite: true);
        await host.ShellAsync(
            $"mkdir -p /etc/microkernel; tar -C /etc/microkernel -xf /run/host/node.tar; {StartBesideMachines}",
            Cancellation);
        return said;
    }

    /// <summary>Returns a node other than this one that can serve.</summary>
    public SystemdHost Beside(SystemdHost host) => Servers.First(other => other != host);

    /// <summary>Waits for an answer to a request that the client sends from now on, and returns who gave it.</summary>
    /// <param name="other">A host whose answers do not count.</param>
    public async Task<SystemdHost> ServingAsync(SystemdHost? other = null)
    {
        var now = Stopwatch.GetTimestamp();
        return HostOf(
            await _client!.WaitForAsync(a => a.Sent > now && a.IsGood && HostOf(a) != other, Hosts[0].Patience));
    }

    /// <summary>Waits until every node is online and nothing is on the move.</summary>
    public async Task WaitUntilWholeAsync()
    {
        // Only the leader reports a transition.
        var leader = (await Admin.WaitForAsync(Hosts[0], IsWhole, "every node online")).Leader;
        await Admin.WaitForAsync(Hosts.Single(host => host.Name == leader), IsWhole, "nothing on the move");

        bool IsWhole(GetStatusResponse status) => status is { Quorate: true, Leader.Length: > 0, Transition: null }
            && status.Voters == Hosts.Count
            && status.Nodes.Count(node => node.State == NodeState.Online) == Hosts.Count;
    }

    /// <summary>Waits until the service answers and could move again; returns where it runs.</summary>
    public async Task<SystemdHost> SettleAsync()
    {
        await WaitUntilWholeAsync();
        await Stack.RestoreSpareAsync(this, await ServingAsync());
        await WaitUntilWholeAsync();
        return await ServingAsync();
    }

    /// <summary>
    /// Returns the longest time that the client went without an answer, of those that ended after a timestamp.
    /// </summary>
    public TimeSpan OutageSince(long timestamp)
    {
        var ends = Answers.Select(answer => answer.Ended).Order().ToList();
        return ends.Zip(ends.Skip(1)).Where(gap => gap.Second > timestamp)
            .Max(gap => Stopwatch.GetElapsedTime(gap.First, gap.Second));
    }

    /// <summary>Fails if a host was fenced, an operation failed, or the client got a number twice.</summary>
    /// <param name="observer">A node that is up.</param>
    public async Task AssertUnhurtAsync(SystemdHost observer, Func<string, bool>? isExpected = null)
    {
        Assert.Empty(Hosts.SelectMany(host => host.BootEnds).Except([SystemdHost.Reboot, SystemdHost.PowerOff]));
        var events = await Admin.EventsAsync(observer);
        Assert.Contains(events, happened => happened.Code == "OperationStarted");
        Assert.Empty(events
            .Where(happened =>
                happened.Code is "FencingStarted" or "FencingSucceeded" or "OperationFailed" or "MonitorFailed")
            .Where(happened => !Stack.IsRuleOfAgent(happened) && isExpected?.Invoke(happened.Message) != true)
            .Select(happened => $"{happened.Node}: {happened.Message}"));
        Assert.Distinct(Numbers);
    }

    /// <summary>
    /// Fails unless the hosts show the service on this one alone, or nothing of it, and the status says what they show.
    /// </summary>
    public async Task AssertRunsOnlyOnAsync(SystemdHost? serving)
    {
        var shown = new List<Active>();
        foreach (var host in Servers)
        {
            if (await host.IsOnAsync(Cancellation))
            {
                shown.AddRange(await Stack.LookAsync(host));
            }
        }

        if (serving is null)
        {
            Assert.Empty(shown);
            return;
        }

        Assert.All(
            Stack.Parts, part => Assert.Contains(new(part.Resource, serving.Name, part.IsPromoted is not null), shown));
        Assert.All(Stack.Parts.Where(part => part.IsPromoted is null), part => Assert.Single(
            shown, one => one.Resource == part.Resource));
        await Admin.WaitForAsync(
            serving, status => status.Resources.SelectMany(Active.Of).ToHashSet().SetEquals(shown),
            string.Join(", ", shown));
    }

    /// <summary>Shows the end of each host's journal, which is printed if the test fails, and ends the lab.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (var host in Hosts.Where(host => File.Exists(host.Console)))
        {
            TestContext.Current.TestOutputHelper?.WriteLine(
                $"{host.Name}:\n{string.Join('\n', File.ReadLines(host.Console).TakeLast(40))}");
        }

        if (_client is not null)
        {
            await _client.DisposeAsync();
        }

        Admin.Dispose();
        await _lab.DisposeAsync();
    }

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
            {Install} {ClusterPrograms.DrbdDriver} {ClusterPrograms.LibvirtDriver}'
        systemctl daemon-reload
        systemctl start multi-user.target
        """;

    private static List<string> JoinLines(string said) =>
        [.. said.Split('\n', StringSplitOptions.TrimEntries)
            .Where(line => line.StartsWith("mkctl join ", StringComparison.Ordinal))];

    private SystemdHost HostOf(ProbeAnswer answer) => Hosts.Single(host => host.Name == answer.Body!.Split(' ')[0]);

    private async Task FoundAsync()
    {
        var joins = JoinLines(await EnterAsync(Hosts[0], "mkctl init office"));
        await Admin.TakeCertificateAsync(Hosts[0]);
        await Admin.WaitForAsync(
            Hosts[0], status => status.Nodes is [{ State: NodeState.Online }], "the first node online");
        await Admin.ShellAsync($"mkctl set cluster {(Hosts[0].Spec.Machine is null ? OfContainers : OfMachines)}");
        // An init that starts no core prints no invitations.
        foreach (var (index, host) in Hosts.Skip(1).Index())
        {
            await EnterAsync(host, joins.ElementAtOrDefault(index) ?? JoinLines(
                await Admin.ShellAsync(
                    $"mkctl node add {host.Name}{(Servers.Contains(host) ? "" : " --witness")}"))[0]);
        }

        await WaitUntilWholeAsync();
        foreach (var host in Hosts)
        {
            await Admin.ShellAsync(
                $"echo {IpmiSimulator.Password} | mkctl create fence-device bmc-{host.Name} fence_ipmilan "
                + $"--node {host.Name} --secret password "
                + $"ip={IpmiSimulator.AddressOf(host.Spec, _lab.Topology)} username={IpmiSimulator.User} lanplus=1 cipher=3");
        }
    }

    private async Task<SystemdCluster> OrEndAsync(Func<Task> step)
    {
        try
        {
            await step();
            return this;
        }
        catch
        {
            await DisposeAsync();
            throw;
        }
    }
}
