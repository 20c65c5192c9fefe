using Grpc.Core;
using Grpc.Health.V1;
using Microkernel.Api.Configuration;
using Microkernel.Kernel;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>Detects host problems before they cause harm: a full disk and, on the leader, clock skew.</summary>
internal sealed partial class HostHealthMonitor(
    CoreOptions options, IQuorum quorum, INodeClients nodes, NodeIdentity self, KernelContext context,
    TimeProvider time, ILogger<HostHealthMonitor> logger) : Controller, IReportSource
{
    /// <summary>With less a log that is compacted no longer fits beside the old one.</summary>
    private const long FreeBytesMin = 256L << 20;

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1), CallTimeout = TimeSpan.FromSeconds(2);

    private NodeReport _found = new();

    public event Action? Changed;

    public void AddTo(NodeReport report) => report.MergeFrom(_found);

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        _found = new NodeReport
        {
            DiskFull = await context.OffloadAsync(IsDiskFull),
            ClockOffsets = { quorum.IsLeader && quorum.HasQuorum ? await CompareClocksAsync(snapshot, ct) : [] },
        };
        Changed?.Invoke();
        return Interval;
    }

    private bool IsDiskFull()
    {
        try
        {
            return options.DataDirectory.Length > 0
                && new DriveInfo(options.DataDirectory).AvailableFreeSpace < FreeBytesMin;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            LogUnseen(logger, options.DataDirectory, e.Message);
            return false;
        }
    }

    private async Task<Dictionary<string, long>> CompareClocksAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var online = snapshot.Members.Where(m => m.Value.State == MemberState.Online && m.Key != self.Node);
        var offsets = await Task.WhenAll(online.Select(async member =>
            (Node: member.Key, Offset: await OffsetAsync(member.Key, ct))));
        return offsets.Where(found => found.Offset != 0).ToDictionary(found => found.Node, found => found.Offset);
    }

    /// <summary>The time of day that a node's answer carries, against this host's; 0 where it cannot be had.</summary>
    private async Task<long> OffsetAsync(string node, CancellationToken ct)
    {
        try
        {
            using var call = new Health.HealthClient(nodes.To(node)).CheckAsync(
                new HealthCheckRequest(), deadline: time.DeadlineAfter(CallTimeout), cancellationToken: ct);
            var date = (await call.ResponseHeadersAsync).GetValue("date");
            return ClockOffset.Of(date, time.GetUtcNow());
        }
        catch (Exception e) when (e is RpcException or KeyNotFoundException or OperationCanceledException)
        {
            return 0;
        }
    }

    [LoggerMessage(1800, LogLevel.Warning, "The free space of {Directory} cannot be read: {Reason}",
        EventName = "DiskUnseen")]
    private static partial void LogUnseen(ILogger logger, string directory, string reason);
}
