using System.Collections.Concurrent;
using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Driver;
using Microsoft.Extensions.Logging;
using Mvccpb;

namespace Microkernel.EtcdGateway;

/// <summary>Records on which host the holder of a lease runs, and ends the lease when that host is off.</summary>
/// <remarks>
/// A holder is known to run on a node if its keys name that node, and it renews its lease there and nowhere else. The
/// record hangs on the lease, and has the epoch of the node's core; it is emptied if the lease is renewed elsewhere.
/// </remarks>
internal sealed partial class LeaseHolders(CoreLink core, OffHosts off, DriverSetup setup)
{
    private const int RenewedMax = 1024;

    private readonly ILogger _logger = setup.Loggers.CreateLogger<LeaseHolders>();
    private readonly ConcurrentDictionary<long, long> _renewed = [];

    public static string FolderOf(GatewaySettings settings) =>
        $"/drivers/etcd/holders/{Uri.EscapeDataString(settings.Prefix)}/";

    /// <summary>Notes that a client on this host has got or renewed a lease. Thread-safe.</summary>
    public void NoteRenewal(long lease)
    {
        _renewed[lease] = setup.Time.GetTimestamp();
        if (_renewed.Count > RenewedMax)
        {
            _renewed.TryRemove(_renewed.MinBy(pair => pair.Value));
        }
    }

    /// <summary>How long ago that was; zero if it is not known.</summary>
    public TimeSpan SilenceOf(long lease) =>
        _renewed.TryGetValue(lease, out var last) ? setup.Time.GetElapsedTime(last) : TimeSpan.Zero;

    /// <exception cref="Grpc.Core.RpcException">The store does not answer, or a lease has just ended.</exception>
    public async Task ReconcileAsync(GatewaySettings settings, Election now, CancellationToken ct)
    {
        var self = setup.Session.Node;
        foreach (var (node, record) in now.Holders.Where(pair => pair.Key != self && !pair.Value.Value.IsEmpty))
        {
            if (_renewed.ContainsKey(record.Lease))
            {
                await WriteAsync(record, record.Lease, "", ct);
            }
            else if (off.HasEnded(node, record.Value.ToStringUtf8(), record.ModRevision))
            {
                var leases = new Lease.LeaseClient(core.Channel);
                await leases.LeaseRevokeAsync(new() { ID = record.Lease }, core.OptionsOf(ct));
                LogEnded(_logger, node, settings.Prefix);
            }
        }

        var lease = now.LeaseOf(self);
        var epoch = $"{setup.Session.CoreEpoch}";
        var own = now.Holders.GetValueOrDefault(self)
            ?? new KeyValue { Key = ByteString.CopyFromUtf8(FolderOf(settings) + self) };
        var isCurrent = own.Lease == lease && (own.Value.IsEmpty || own.Value.ToStringUtf8() == epoch);
        if (!isCurrent && _renewed.ContainsKey(lease))
        {
            await WriteAsync(own, lease, epoch, ct);
        }
    }

    [LoggerMessage(1, LogLevel.Information, "{Node} is verified off, so its lease in {Prefix} was ended")]
    private static partial void LogEnded(ILogger logger, string node, string prefix);

    private Task<long> WriteAsync(KeyValue record, long lease, string epoch, CancellationToken ct)
    {
        var put = new PutRequest { Key = record.Key, Value = ByteString.CopyFromUtf8(epoch), Lease = lease };
        return core.ChangeAsync(record, new() { RequestPut = put }, ct);
    }
}
