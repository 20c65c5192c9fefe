using System.Diagnostics;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Probing;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Systemd.Stacks;

/// <summary>
/// A service with all that it needs, and a client that is answered "HOST NUMBER" with each number once.
/// </summary>
public abstract class ServiceStack : ClusterStack
{
    private const string OfMachines =
        "heartbeatInterval=1s heartbeatTimeout=30s coreTimeout=3m operationTimeout=5m monitorInterval=1m";

    private LineFeed<ProbeAnswer>? _client;

    /// <summary>Gets the resource or group that an administrator moves.</summary>
    public abstract string Service { get; }

    /// <summary>Gets its resources.</summary>
    public abstract IReadOnlyList<Part> Parts { get; }

    /// <summary>Gets their declaration.</summary>
    public abstract string Manifests { get; }

    /// <summary>Gets commands that stop and start it on its host, without the cluster.</summary>
    public abstract string RestartByHand { get; }

    /// <summary>Gets how many hosts can serve; a further one is a witness.</summary>
    public virtual int ServersMax => 2;

    public override ClusterOptions Options => new()
    {
        Name = "office",
        ServersMax = ServersMax,
        Settings = TopologyOf(1).Hosts[0].Machine is null ? "" : OfMachines,
    };

    /// <summary>Gets the numbers that the client has got; one that is there twice is a lost write.</summary>
    public IReadOnlyList<string> Numbers => [.. Answers.Select(answer => answer.Body!.Split(' ')[1])];

    private IEnumerable<ProbeAnswer> Answers => _client!.Seen().Where(answer => answer.IsGood);

    /// <summary>Returns so many hosts with systemd, and a client.</summary>
    public LabTopology TopologyOf(int hosts)
    {
        var nodes = LabTopology.ThreeAlike.Hosts.Take(hosts).Select(host => host with { HasSystemd = true })
            .Select((host, index) => index < ServersMax ? Equip(host) : host);
        return new(LabTopology.ThreeAlike.Networks, [.. nodes, LabTopology.ThreeAlike.Host("client")]);
    }

    public override async Task InstallAsync()
    {
        await Lab.TurnOnAsync(Cancellation);
        await Task.WhenAll(Cluster.Hosts.Select(InstallAsync));
    }

    /// <summary>Installs what a new host needs.</summary>
    public async Task InstallAsync(SystemdHost host)
    {
        await Cluster[host.Name].InstallPackagesAsync();
        if (Cluster.Servers.Contains(host))
        {
            await PrepareAsync(host);
        }
    }

    public override async Task StartAsync()
    {
        await Cluster.FenceByIpmiAsync();
        await CreateAsync();
        _client = await StartClientAsync();
        await SettleAsync();
    }

    public override async Task EndAsync()
    {
        if (_client is { } client)
        {
            _client = null;
            await client.DisposeAsync();
        }
    }

    /// <summary>Waits for an answer to a request that the client sends from now on, and returns who gave it.</summary>
    /// <param name="other">A host whose answers do not count.</param>
    public async Task<SystemdHost> ServingAsync(SystemdHost? other = null)
    {
        var now = Stopwatch.GetTimestamp();
        return HostOf(
            await _client!.WaitForAsync(a => a.Sent > now && a.IsGood && HostOf(a) != other, Cluster.Patience));
    }

    /// <summary>Waits until the service answers and could move again; returns where it runs.</summary>
    public async Task<SystemdHost> SettleAsync()
    {
        await Cluster.WaitUntilWholeAsync();
        await RestoreSpareAsync(await ServingAsync());
        await Cluster.WaitUntilWholeAsync();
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

    private SystemdHost HostOf(ProbeAnswer answer) =>
        Cluster.Hosts.Single(host => host.Name == answer.Body!.Split(' ')[0]);

    /// <summary>Returns what a host that can serve is made of.</summary>
    public virtual HostSpec Equip(HostSpec host) => host;

    /// <summary>Does what such a host needs before it joins.</summary>
    public virtual Task PrepareAsync(SystemdHost host) => Task.CompletedTask;

    /// <summary>Declares it for the first time, and makes its data.</summary>
    public virtual Task CreateAsync() => Cluster.Admin.ApplyAsync(Manifests);

    /// <summary>Starts the client.</summary>
    public abstract Task<LineFeed<ProbeAnswer>> StartClientAsync();

    /// <summary>Does what the manual asks for until the other host could take over, and waits for that.</summary>
    public virtual Task RestoreSpareAsync(SystemdHost serving) => Task.CompletedTask;

    /// <summary>
    /// Returns whether a failure is one that its agent reports after any planned work, under any cluster manager.
    /// </summary>
    public virtual bool IsRuleOfAgent(Event failure) => false;

    /// <summary>Returns what a host itself shows of it.</summary>
    public async Task<IEnumerable<Active>> LookAsync(SystemdHost host)
    {
        var questions = Parts.Select(part => $"{Ask(part.Runs)}; {Ask(part.IsPromoted ?? "false")}; echo");
        var lines = (await host.ShellAsync(string.Join('\n', questions), Cancellation)).Split('\n');
        return Parts.Zip(
            lines, (part, line) => line[0] == 'y' ? new Active(part.Resource, host.Name, line[1] == 'y') : null)
            .OfType<Active>();

        static string Ask(string command) => $"if ({command}) >/dev/null 2>&1; then printf y; else printf n; fi";
    }

    private protected static string Sample(string name) =>
        File.ReadAllText(Path.Combine(LabPaths.Repository, "samples", name));

    private protected static Part Address(string resource, string address) =>
        new(resource, $"ip -oneline address | grep -F ' {address}/'");

    /// <summary>One of its resources.</summary>
    /// <param name="Resource">Name in the cluster.</param>
    /// <param name="Runs">A command that succeeds on a host where it runs.</param>
    /// <param name="IsPromoted">The same for where it is promoted; null for what has no roles.</param>
    public sealed record Part(string Resource, string Runs, string? IsPromoted = null);
}
