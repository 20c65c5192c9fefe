using Grpc.Core;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Torture.Clients;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Chaos.Site;

/// <summary>A node whose processes, disk and clock can be harmed.</summary>
public sealed class ChaosNode : IDisposable
{
    /// <summary>Bytes of a node's own disk.</summary>
    private const long DiskBytes = 512 * 1024 * 1024;

    /// <summary>What the store of a node may hold, in MiB.</summary>
    public const int StoreQuotaMiB = 32;

    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(3), UpgradeTimeout = TimeSpan.FromSeconds(20);

    // It needs the certificate that the founding makes.
    private readonly Lazy<EtcdEndpoint> _endpoint;

    internal ChaosNode(Lab lab, ClusterNode node)
    {
        Host = node.Host;
        _endpoint = new(() => new EtcdEndpoint(lab, node.Host.Spec));
        Disk = new NodeDisk(node.Host);
    }

    /// <summary>Gets the host.</summary>
    public Host Host { get; }

    /// <summary>Gets the name of the node.</summary>
    public string Name => Host.Name;

    /// <summary>Gets the way in for clients.</summary>
    public EtcdEndpoint Endpoint => _endpoint.Value;

    /// <summary>Gets the disk of the node's core.</summary>
    public NodeDisk Disk { get; }

    private ClusterService.ClusterServiceClient Status => new(Endpoint.Invoker);

    /// <summary>Returns what the node says of the cluster.</summary>
    /// <exception cref="RpcException">It does not answer.</exception>
    public async Task<GetStatusResponse> StatusAsync(CancellationToken cancellationToken) =>
        await Status.GetStatusAsync(
            new GetStatusRequest(), deadline: Deadline(AnswerTimeout), cancellationToken: cancellationToken);

    /// <summary>Sends a signal to a daemon of the node; none when it does not run.</summary>
    /// <param name="program">One of <see cref="ClusterPrograms"/>.</param>
    /// <param name="signal">As <c>KILL</c>.</param>
    public async Task SignalAsync(string program, string signal)
    {
        const int NobodyFits = 1;
        var pattern = $"^{ClusterPrograms.OnHost(program)}";
        var result = await Host.ExecuteAsync(["pkill", $"-{signal}", "-f", pattern]);
        if (result.ExitCode != NobodyFits)
        {
            result.EnsureSuccess();
        }
    }

    /// <summary>Has the node's core replaced while everything runs, as <c>mkctl node upgrade</c> does.</summary>
    /// <param name="program">The new core, as hosts see it; empty for the one that is installed.</param>
    /// <returns>The new version, or why it was refused.</returns>
    public async Task<string> ReplaceCoreAsync(string program)
    {
        var request = new UpgradeCoreRequest { Node = Name, Program = program };
        try
        {
            var drivers = new NodeDriverService.NodeDriverServiceClient(Endpoint.Invoker);
            var answer = await drivers.UpgradeCoreAsync(request, deadline: Deadline(UpgradeTimeout));
            return $"by version {answer.Version}";
        }
        catch (RpcException e)
        {
            return $"refused: {e.Status.Detail}";
        }
    }

    /// <summary>Sets the time of day that the node's daemons see, as so much from the true one.</summary>
    public async Task SetClockAsync(TimeSpan offset)
    {
        // Programs have mapped the file: it is never re-created.
        await using var clock = new FileStream(Path.Combine(Host.Home, "clock"), FileMode.OpenOrCreate);
        await clock.WriteAsync(BitConverter.GetBytes((long)offset.TotalSeconds));
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        if (_endpoint.IsValueCreated)
        {
            Endpoint.Dispose();
        }
    }

    /// <summary>Gives the host its disk, its clock and the scripts of what it can run, before it boots.</summary>
    internal async Task PrepareAsync(IEnumerable<string> disks, CancellationToken cancellationToken)
    {
        var scripts = Directory.CreateDirectory(Path.Combine(Host.Home, "init.d")).FullName;
        foreach (var disk in disks)
        {
            File.Copy(LabPaths.Asset("disk-user"), Path.Combine(scripts, disk));
        }

        await SetClockAsync(TimeSpan.Zero);
        await Disk.CreateAsync(DiskBytes, cancellationToken);
    }

    private static DateTime Deadline(TimeSpan timeout) => TimeProvider.System.GetUtcNow().UtcDateTime + timeout;
}
