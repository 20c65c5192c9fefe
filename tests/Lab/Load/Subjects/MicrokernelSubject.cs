using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Load.Watching;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Load.Subjects;

/// <summary>Microkernel on three hosts alike.</summary>
public sealed class MicrokernelSubject : ISubject
{
    private const long DiskBytes = 1024 * 1024 * 1024;
    private readonly QuorumWatch[] _cores;

    private MicrokernelSubject(Cluster cluster)
    {
        Cluster = cluster;
        Hosts = [.. cluster.Nodes.Values.Select(node => node.Host)];
        _cores = [.. Hosts.Select(host => new QuorumWatch(cluster.Lab, host.Spec))];
    }

    /// <inheritdoc/>
    public string Name => "Microkernel";

    /// <inheritdoc/>
    public Lab Lab => Cluster.Lab;

    /// <inheritdoc/>
    public IReadOnlyList<Host> Hosts { get; }

    /// <summary>Gets the cluster.</summary>
    public Cluster Cluster { get; }

    private ClusterNode Administrator => Cluster.Nodes.Values.First();

    /// <summary>Builds the lab and forms the cluster; its web service is declared.</summary>
    /// <param name="hasOwnDisks">Whether each core has a file system of its own, which can be made slow; it takes
    /// root.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public static async Task<MicrokernelSubject> StartAsync(bool hasOwnDisks, CancellationToken cancellationToken) =>
        new(await FormAsync(hasOwnDisks, cancellationToken));

    /// <summary>The same cluster, with nothing that watches its cores; the caller disposes of its lab.</summary>
    /// <param name="hasOwnDisks">Whether each core has a file system of its own.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public static async Task<Cluster> FormAsync(bool hasOwnDisks, CancellationToken cancellationToken)
    {
        var lab = await Lab.StartAsync(
            new LabOptions { Topology = LabTopology.ThreeAlike, KeepDirectory = true }, cancellationToken);
        try
        {
            var shared = Path.Combine(lab.Directory, "shared");
            File.Copy(LabPaths.Asset("load-cluster.yaml"), Path.Combine(shared, "cluster.yaml"));
            var cluster = Cluster.Install(lab, new() { Name = "load" }, cancellationToken);
            foreach (var node in hasOwnDisks ? cluster.Nodes.Values : [])
            {
                await new NodeDisk(node.Host).CreateAsync(DiskBytes, cancellationToken);
            }

            await cluster.FormAsync();
            (await cluster.Nodes.Values.First().MkctlAsync("apply", "-f", "/run/lab/cluster.yaml")).EnsureSuccess();
            return cluster;
        }
        catch
        {
            await lab.DisposeAsync();
            throw;
        }
    }

    /// <inheritdoc/>
    public async Task<long> CountElectionsAsync(CancellationToken cancellationToken) =>
        (long)(await AskAsync(cancellationToken)).Max(told => told.RaftTerm);

    /// <summary>Returns the host whose core leads.</summary>
    public async Task<Host> LeaderAsync(CancellationToken cancellationToken)
    {
        var leader = (await AskAsync(cancellationToken)).MaxBy(told => told.RaftTerm)!.Leader;
        return Hosts.FirstOrDefault(host => (ulong)host.Spec.Number == leader)
            ?? throw new InvalidOperationException("The cluster has no leader.");
    }

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, TimeSpan> WithoutQuorum() =>
        _cores.ToDictionary(core => core.Host.Name, core => core.Lost);

    /// <summary>Returns the way in for clients of a host's core.</summary>
    public Torture.Clients.EtcdEndpoint EndpointOf(Host host) => _cores.Single(core => core.Host == host.Spec).Endpoint;

    /// <inheritdoc/>
    public async Task ApplyAsync(int count, int generation, CancellationToken cancellationToken)
    {
        await Dummies.WriteAsync(Lab, count, generation, cancellationToken);
        (await Administrator.MkctlAsync("apply", "-f", Dummies.Manifest)).EnsureSuccess();
    }

    /// <inheritdoc/>
    public async Task DeleteAsync(CancellationToken cancellationToken) =>
        (await Administrator.MkctlAsync("delete", "-f", Dummies.Manifest)).EnsureSuccess();

    /// <summary>Waits until a node tells a status that fits.</summary>
    /// <exception cref="TimeoutException">It told none in time.</exception>
    public Task WaitForAsync(Func<GetStatusResponse, bool> fits, string expected, TimeSpan timeout) =>
        Cluster.WaitForAsync(Administrator.Name, fits, expected, timeout);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (var core in _cores)
        {
            await core.DisposeAsync();
        }

        await Lab.DisposeAsync();
    }

    private async Task<IReadOnlyList<Etcdserverpb.StatusResponse>> AskAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var told = (await Task.WhenAll(_cores.Select(core => core.RaftAsync(cancellationToken))))
                .OfType<Etcdserverpb.StatusResponse>();
            if (told.ToArray() is { Length: > 0 } some)
            {
                return some;
            }
        }
    }
}
