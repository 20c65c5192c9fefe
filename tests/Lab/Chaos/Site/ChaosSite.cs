using Microkernel.EndToEnd.Chaos.Judging;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Load.Subjects;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Chaos.Site;

/// <summary>The cluster that is broken: three nodes alike, and what they run.</summary>
public sealed class ChaosSite : IAsyncDisposable
{
    // Each has its monitor every two seconds, too.
    private const int RestartedCount = 30;

    // Of cluster.yaml.
    private const string Address = "10.1.4.150";

    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(90);

    private ChaosSite(Lab lab, Cluster cluster)
    {
        (Lab, Cluster) = (lab, cluster);
        Nodes = [.. cluster.Nodes.Values.Select(node => new ChaosNode(lab, node))];
        Disks = new SharedDisks(
            Directory.CreateDirectory(Path.Combine(lab.Directory, "shared", "disks")).FullName);
        Watch = new HostWatch(
            Nodes.Select(node => node.Host), SharedDisks.SignsOfUse with { Addresses = [Address] },
            TimeSpan.FromMilliseconds(20));
    }

    /// <summary>Gets the lab.</summary>
    public Lab Lab { get; }

    /// <summary>Gets the cluster.</summary>
    public Cluster Cluster { get; }

    /// <summary>Gets the nodes.</summary>
    public IReadOnlyList<ChaosNode> Nodes { get; }

    /// <summary>Gets the disks that one host at a time may use.</summary>
    public SharedDisks Disks { get; }

    /// <summary>Gets who sees what is active on two hosts at once.</summary>
    public HostWatch Watch { get; }

    /// <summary>Builds the cluster and waits until it runs everything.</summary>
    /// <exception cref="TimeoutException">It does not come up; the message says what it waits for.</exception>
    public static async Task<ChaosSite> StartAsync(CancellationToken cancellationToken)
    {
        var lab = await Lab.StartAsync(
            new LabOptions { Topology = LabTopology.ThreeAlike, KeepDirectory = true }, cancellationToken);
        var shared = Directory.CreateDirectory(Path.Combine(lab.Directory, "shared")).FullName;
        InstallProgram("launch", shared);
        InstallProgram("disk-writer", shared);
        (await Command.RunAsync(
            ["cc", "-shared", "-fPIC", "-O2", "-o", Path.Combine(shared, "clock.so"), LabPaths.Asset("clock.c")],
            null, null, cancellationToken)).EnsureSuccess();
        var options = new ClusterOptions
        {
            Name = "chaos",
            Launcher = ["/run/lab/launch"],
            // So small a disk has no room for the log of a large store.
            CoreSettings = $"store-quota: {ChaosNode.StoreQuotaMiB}MiB",
        };
        var site = new ChaosSite(lab, Cluster.Install(lab, options, cancellationToken));
        try
        {
            foreach (var node in site.Nodes)
            {
                await node.PrepareAsync(SharedDisks.Names, cancellationToken);
            }

            await site.Cluster.FormAsync();
            File.Copy(LabPaths.Asset("cluster.yaml"), Path.Combine(shared, "cluster.yaml"));
            (await site.Cluster.Nodes.Values.First().MkctlAsync("apply", "-f", "/run/lab/cluster.yaml"))
                .EnsureSuccess();
            await Recovery.WaitAsync(site, StartTimeout, cancellationToken);
            return site;
        }
        catch
        {
            await site.DisposeAsync();
            throw;
        }
    }

    /// <summary>Declares resources that do nothing, or has all of them restarted at once.</summary>
    /// <param name="generation">Another one each time.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public async Task RestartManyAsync(int generation, CancellationToken cancellationToken)
    {
        await Dummies.WriteAsync(Lab, RestartedCount, generation, cancellationToken);
        // What breaks meanwhile may have it refused: then they stay as they are.
        await AdministerAsync("apply", "-f", Dummies.Manifest);
    }

    /// <summary>
    /// Has the failures of all resources forgotten, as an operator does who has repaired what failed.
    /// </summary>
    public async Task CleanUpAsync()
    {
        foreach (var resource in SharedDisks.Names)
        {
            await AdministerAsync("cleanup", resource);
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await Watch.DisposeAsync();
        foreach (var node in Nodes)
        {
            node.Dispose();
        }

        await Lab.DisposeAsync();
    }

    /// <summary>Runs <c>mkctl</c> on one node after the other until one has done it.</summary>
    private async Task AdministerAsync(params string[] arguments)
    {
        foreach (var node in Cluster.Nodes.Values)
        {
            try
            {
                if ((await node.MkctlAsync(arguments)).ExitCode == 0)
                {
                    return;
                }
            }
            catch (Exception e) when (e is InvalidOperationException or TimeoutException)
            {
                // The host is off, or was switched off in this moment.
            }
        }
    }

    private static void InstallProgram(string name, string folder)
    {
        var path = Path.Combine(folder, name);
        File.Copy(LabPaths.Asset(name), path, overwrite: true);
        File.SetUnixFileMode(path, File.GetUnixFileMode(path) | UnixFileMode.UserExecute);
    }
}
