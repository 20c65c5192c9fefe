using System.Net.Sockets;
using Etcdserverpb;
using Grpc.Core;
using Grpc.Net.Client;
using Microkernel.Api.Configuration;
using Microkernel.Kernel.State;
using Microkernel.Linux;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Core.Restoring;

/// <summary>Stops this host's core for a restore, in such a way that its cluster moves and fences nothing.</summary>
internal sealed class OldCore(CoreOptions options, string? settingsFile, TimeProvider time)
{
    private const string PackagedSettings = "/etc/microkernel/microkerneld.yaml";
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30), Interval = TimeSpan.FromMilliseconds(200);

    private bool IsService => settingsFile == PackagedSettings && Directory.Exists("/run/systemd/system");

    private CallOptions Call => new(deadline: (time.GetUtcNow() + Patience).UtcDateTime);

    /// <param name="lastState">Where a backup of the core's state goes.</param>
    /// <exception cref="IOException">The core still runs.</exception>
    public async Task StopAsync(string lastState)
    {
        if (IsService && UnixSocket.IsServed(options.Socket))
        {
            await PrepareAsync(lastState);
        }

        if (IsService)
        {
            var stop = await Tool.RunAsync(
                new() { Path = "/usr/bin/env", Arguments = ["systemctl", "stop", "microkerneld.service"] }, default);
            if (stop.ExitCode != 0 && UnixSocket.IsServed(options.Socket))
            {
                throw new IOException($"systemctl did not stop the core: {stop.Output}");
            }
        }

        if (UnixSocket.IsServed(options.Socket))
        {
            throw new IOException(
                $"a core that is not systemd's service is running on {options.Socket}. Run 'mkctl maintenance on' if "
                + "the cluster has a quorum, and stop that core.");
        }
    }

    /// <summary>Tells whether a host that runs would be reset if it lost its quorum.</summary>
    internal static bool HasArmedWatchdog(GetStatusResponse status, ClusterSnapshot snapshot) => status.Nodes
        .Any(node => node.IsPresent() && snapshot.Reports.GetValueOrDefault(node.Name)?.Watchdog is not null);

    private async Task PrepareAsync(string lastState)
    {
        using var handler = new SocketsHttpHandler { UseProxy = false, ConnectCallback = (_, ct) => ConnectAsync(ct) };
        using var core = GrpcChannel.ForAddress(
            "http://localhost", new GrpcChannelOptions { HttpHandler = handler, MaxReceiveMessageSize = null });
        try
        {
            await SaveAsync(core, lastState);
            var began = time.GetTimestamp();
            while (!await TryHoldAsync(core))
            {
                if (time.GetElapsedTime(began) > Patience)
                {
                    throw new IOException("the old cluster is in maintenance now, but still relies on a watchdog.");
                }

                await Task.Delay(Interval, time);
            }
        }
        catch (RpcException e)
        {
            throw new IOException(
                $"the old cluster cannot be put into maintenance: {e.Status.Detail}. Try again, or run "
                + "'systemctl stop microkerneld' on every node first.");
        }
    }

    /// <summary>Returns whether the others can lose this core without a fencing or a reset.</summary>
    private async Task<bool> TryHoldAsync(GrpcChannel core)
    {
        var status = await new ClusterService.ClusterServiceClient(core).GetStatusAsync(new(), Call);
        if (!status.Quorate)
        {
            return true;
        }

        var store = new KV.KVClient(core);
        if (!status.Maintenance)
        {
            var objects = await ReadAsync(store, Tables.Objects);
            var held = new ApplyRequest { Objects = { Restoration.InMaintenance(objects) } };
            await new ObjectService.ObjectServiceClient(core).ApplyAsync(held, Call);
        }

        return !HasArmedWatchdog(status, await ReadAsync(store, Tables.Reports));
    }

    private async Task<ClusterSnapshot> ReadAsync(KV.KVClient store, Table table) =>
        (await store.RangeAsync(new() { Key = table.Begin, RangeEnd = table.End, Serializable = true }, Call)).Kvs
            .Aggregate(
                ClusterSnapshot.Empty, (all, one) => all.With(one.Key.ToStringUtf8(), one.Value, one.ModRevision));

    private async Task SaveAsync(GrpcChannel core, string path)
    {
        using var call = new Maintenance.MaintenanceClient(core).Snapshot(new(), Call);
        await using var file = new FileStream(path, new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.Write,
            UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
        });
        await foreach (var part in call.ResponseStream.ReadAllAsync())
        {
            await file.WriteAsync(part.Blob.Memory);
        }
    }

    private async ValueTask<Stream> ConnectAsync(CancellationToken ct)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(new UnixDomainSocketEndPoint(options.Socket), ct);
        return new NetworkStream(socket, ownsSocket: true);
    }
}
