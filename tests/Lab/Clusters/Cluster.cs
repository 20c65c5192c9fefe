using System.Diagnostics;
using Google.Protobuf;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Topology;
using Microkernel.Security.Bootstrap;
using Microkernel.Security.Certificates;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Clusters;

/// <summary>Microkernel on the hosts of a lab, of any kind. <see cref="Formation"/> brings it up.</summary>
public class Cluster : IAsyncDisposable
{
    private const int ExitWithWarnings = 10, ExitWithCritical = 11;

    private static readonly JsonParser Json = new(JsonParser.Settings.Default.WithIgnoreUnknownFields(true));

    private readonly Workstation? _workstation;

    /// <summary>Takes the hosts that have systemd or are on the first ring as nodes. Nothing is installed.</summary>
    public Cluster(Lab lab, ClusterOptions options, CancellationToken cancellation)
    {
        (Lab, Options, Cancellation) = (lab, options, cancellation);
        var hosts = lab.Topology.Hosts.Where(host => host.Name != options.Workstation && !host.IsDevice)
            .Where(host => host.HasSystemd || host.Networks.Contains(LabTopology.FirstRing)).ToList();
        HasMachines = hosts.Exists(host => host.Machine is not null);
        HasSystemd = hosts.Exists(host => host.HasSystemd);
        Nodes = hosts.Select((host, index) => new ClusterNode(lab[host.Name], options, Patience, cancellation)
        {
            IsWitness = index >= options.ServersMax || host.Name == CoreConfiguration.Witness,
        }).ToDictionary(node => node.Name);
        var desk = options.Workstation ?? "client";
        _workstation = lab.Topology.Hosts.Any(host => host.Name == desk) ? new Workstation(this, lab[desk]) : null;
    }

    /// <summary>Gets the lab.</summary>
    public Lab Lab { get; }

    /// <summary>Gets the nodes by their names.</summary>
    public IReadOnlyDictionary<string, ClusterNode> Nodes { get; }

    /// <summary>Gets the witness, which tests rarely harm, or else the first node.</summary>
    public ClusterNode Observer => Nodes.Values.FirstOrDefault(node => node.IsWitness) ?? Nodes.Values.First();

    /// <summary>Gets the host outside of the cluster that has the administrator's certificate.</summary>
    public Workstation Workstation => _workstation ?? throw new InvalidOperationException("The lab has no client.");

    /// <summary>Gets where commands are typed when it does not matter where.</summary>
    public Terminal Admin => IsRemote ? Workstation : Observer;

    /// <summary>Gets whether a node is a virtual machine.</summary>
    public bool HasMachines { get; }

    /// <summary>Gets the time for a command or a wait, which only a fault exceeds.</summary>
    public TimeSpan Patience => HasMachines ? TimeSpan.FromMinutes(10) : TimeSpan.FromMinutes(HasSystemd ? 4 : 2);

    internal ClusterOptions Options { get; }

    internal CancellationToken Cancellation { get; }

    internal bool HasSystemd { get; }

    private bool IsRemote => HasSystemd || Options.Workstation is not null;

    /// <summary>Returns a node by its name.</summary>
    public ClusterNode this[string node] => Nodes[node];

    /// <summary>Returns a cluster with its daemons on hosts without systemd, which are still off.</summary>
    public static Cluster Install(Lab lab, ClusterOptions options, CancellationToken cancellation)
    {
        var cluster = new Cluster(lab, options, cancellation);
        cluster.InstallServices();
        return cluster;
    }

    /// <summary>Returns where the administrator's certificate is.</summary>
    public static PkiDirectory AdminPki(Lab lab) => new(Path.Combine(lab.Directory, "pki"));

    /// <summary>Copies the administrator's certificate from the host that has founded the cluster.</summary>
    public async Task TakeCertificateAsync(Host founder, string directory = PkiDirectory.Default)
    {
        foreach (var name in (string[])["ca.crt", "admin.crt", "admin.key"])
        {
            var text = await this[founder.Name].ShellAsync($"cat {directory}/{name}") + "\n";
            PemFiles.WritePrivate(Path.Combine(AdminPki(Lab).Path, name), text);
            if (_workstation is not null)
            {
                PemFiles.WritePrivate(Path.Combine(_workstation.Host.Home, name), text);
            }
        }
    }

    /// <summary>Returns the status that a node reports.</summary>
    public async Task<GetStatusResponse> StatusAsync(string node)
    {
        if (IsRemote)
        {
            return await Workstation.StatusAsync(Lab[node]);
        }

        return Lab[node].Spec.Machine is null
            ? await CoreSocket.StatusAsync(Lab[node])
            : Json.Parse<GetStatusResponse>((await StatusAsync(node, "--output", "json")).Output);
    }

    /// <summary>Runs <c>mkctl status</c>, whose exit code may report problems of the cluster.</summary>
    public async Task<CommandResult> StatusAsync(string node, params string[] options)
    {
        var result = await Nodes[node].MkctlAsync(["status", .. options]);
        return result.ExitCode is ExitWithWarnings or ExitWithCritical ? result : result.EnsureSuccess();
    }

    /// <summary>Returns the events that a node, by default the observer, has kept; the oldest first.</summary>
    public async Task<IReadOnlyList<Event>> EventsAsync(string? node = null)
    {
        var asked = node is null ? Observer : this[node];
        return IsRemote
            ? await Workstation.EventsAsync(asked.Host)
            : EventsJson.Parse(await asked.DoAsync("events", "--output", "json"));
    }

    /// <summary>Waits until the observer reports a status that fits, and returns it.</summary>
    public Task<GetStatusResponse> WaitForAsync(Func<GetStatusResponse, bool> fits, string expected) =>
        WaitForAsync(Observer.Name, fits, expected);

    /// <summary>Waits until a node reports a status that fits, and returns it.</summary>
    /// <exception cref="TimeoutException">It reported none in time; the message has the last.</exception>
    public async Task<GetStatusResponse> WaitForAsync(
        string node, Func<GetStatusResponse, bool> fits, string expected, TimeSpan? timeout = null)
    {
        // Each question costs the leader some time, and an emulated processor has none to spare.
        var pause = TimeSpan.FromMilliseconds(HasMachines ? 2000 : 200);
        var last = "nothing";
        timeout ??= Patience;
        for (var waited = Stopwatch.StartNew(); waited.Elapsed < timeout; await Task.Delay(pause, Cancellation))
        {
            try
            {
                var status = await StatusAsync(node);
                if (fits(status))
                {
                    return status;
                }

                last = status.ToString();
            }
            catch (CommandFailedException e)
            {
                // Its core does not answer yet.
                last = e.Message;
            }
        }

        throw new TimeoutException($"Expected of {node} within {timeout}: {expected}. It last reported: {last}");
    }

    /// <summary>Waits until a node reports a quorum and every node online.</summary>
    public Task<GetStatusResponse> WaitUntilFormedAsync(string node, TimeSpan? timeout = null) =>
        WaitForAsync(node, IsFormed, "a quorum and every node online", timeout);

    /// <summary>Waits until every node is online and votes, and no transition is running.</summary>
    public async Task WaitUntilWholeAsync()
    {
        // Only the leader reports a transition.
        var leader = (await WaitForAsync(Nodes.Keys.First(), IsWhole, "every node online and voting")).Leader;
        await WaitForAsync(leader, IsWhole, "no transition");

        bool IsWhole(GetStatusResponse status) => IsFormed(status)
            && status is { Leader.Length: > 0, Transition: null } && status.Voters == Nodes.Count;
    }

    /// <summary>Ends the lab.</summary>
    public virtual ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        _workstation?.Dispose();
        return Lab.DisposeAsync();
    }

    private bool IsFormed(GetStatusResponse status) => status.Quorate
        && Nodes.Keys.All(name => status.Nodes.Any(node => node.Name == name && node.State == NodeState.Online));
}
