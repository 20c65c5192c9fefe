using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Arbitration;

/// <summary>A record as read from the arbiter.</summary>
/// <param name="Bytes">What a swap has to expect.</param>
internal sealed record VersionedRecord(ByteString Bytes)
{
    public ArbiterRecord Record { get; } = ArbiterRecord.Parser.ParseFrom(Bytes);

    /// <summary>What is wrong with an arbiter that still works.</summary>
    public IReadOnlyList<string> Problems { get; init; } = [];

    /// <summary>For how long this node has known this very record.</summary>
    public TimeSpan Age { get; init; }
}

/// <summary>
/// Reads and swaps the arbiter's record through this node's driver. Each failure is an <see cref="RpcException"/>.
/// </summary>
internal sealed class ArbiterClient(
    DriverRegistry drivers, ClusterTracker tracker, SecretVault vault, NodeIdentity self, Random random,
    TimeProvider time)
{
    /// <summary>Short enough for a second try before a watchdog fires.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    private Sighting _newest = new(ByteString.Empty, time.GetTimestamp());

    private DateTime Deadline => time.DeadlineAfter(Timeout + TimeSpan.FromSeconds(1));

    private ArbiterService.ArbiterServiceClient Driver =>
        drivers.Active(Capability.Arbiter)?.Arbiter
        ?? throw Failure("no arbiter driver runs there (package microkernel-driver-arbiter)");

    /// <summary>A number that is not 0, and new.</summary>
    public ulong Draw() => (ulong)random.NextInt64(1, long.MaxValue);

    public async Task<VersionedRecord> ReadAsync(NodePair pair, CancellationToken ct)
    {
        var asked = time.GetTimestamp();
        var answer = await Driver.ReadRecordAsync(
            new ReadRecordRequest { Access = AccessOf(pair) }, deadline: Deadline, cancellationToken: ct);
        if (_newest.Bytes != answer.Record)
        {
            _newest = new Sighting(answer.Record, time.GetTimestamp());
        }

        return Own(answer.Record) with { Problems = answer.Problems, Age = time.GetElapsedTime(_newest.At, asked) };
    }

    /// <summary>Answers the record that was written; null where it was no longer the expected one.</summary>
    public async Task<VersionedRecord?> SwapAsync(
        NodePair pair, VersionedRecord expected, ArbiterRecord replacement, CancellationToken ct)
    {
        var request = new SwapRecordRequest
        {
            Access = AccessOf(pair),
            Expected = expected.Bytes,
            Replacement = new ArbiterRecord(replacement) { Cluster = self.Cluster, Nonce = Draw() }.ToByteString(),
        };
        var answer = await Driver.SwapRecordAsync(request, deadline: Deadline, cancellationToken: ct);
        return answer.Record == request.Replacement ? new VersionedRecord(answer.Record) : null;
    }

    /// <summary>Writes that this node continues alone, so that the other's history no longer counts.</summary>
    public Task<VersionedRecord?> GoAloneAsync(NodePair pair, VersionedRecord expected, CancellationToken ct) =>
        SwapAsync(
            pair, expected,
            new ArbiterRecord(expected.Record)
            {
                Token = Draw(),
                PreviousToken = tracker.Current.Arbiter.Token,
                Alone = self.Node,
            },
            ct);

    public async Task<bool> ReachesGatewayAsync(NodePair pair, CancellationToken ct) => (await Driver.ProbeGatewayAsync(
        new ProbeGatewayRequest { Access = AccessOf(pair) }, deadline: Deadline, cancellationToken: ct)).Reached;

    private static RpcException Failure(string why) => new(new Status(StatusCode.Unavailable, why));

    private VersionedRecord Own(ByteString bytes)
    {
        try
        {
            var current = new VersionedRecord(bytes);
            return bytes.IsEmpty || current.Record.Cluster == self.Cluster
                ? current
                : throw Failure($"it serves the cluster {current.Record.Cluster}");
        }
        catch (InvalidProtocolBufferException)
        {
            throw Failure("its record cannot be read");
        }
    }

    private ArbiterAccess AccessOf(NodePair pair)
    {
        var snapshot = tracker.Current;
        var device = ArbiterPolicy.DeviceOf(snapshot)?.FenceDevice ?? throw Failure("it is no longer declared");
        return new ArbiterAccess
        {
            Parameters = { device.Parameters },
            SecretParameters = { vault.Resolve(snapshot, device.SecretParameters) },
            Side = pair.Side,
            Timeout = Duration.FromTimeSpan(Timeout),
        };
    }

    private sealed record Sighting(ByteString Bytes, long At);
}
