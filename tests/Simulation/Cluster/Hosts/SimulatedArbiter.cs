using Google.Protobuf;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Node.V1;
using Simulation.Cluster.Faults;

namespace Simulation.Cluster.Hosts;

/// <summary>The arbiter of two hosts, and the ways to it.</summary>
internal sealed class SharedArbiter
{
    public ByteString Record { get; set; } = ByteString.Empty;

    /// <summary>Hosts that do not reach it.</summary>
    public HashSet<SimulatedHost> CutOff { get; } = [];

    /// <summary>Hosts that do not reach the gateway.</summary>
    public HashSet<SimulatedHost> WithoutGateway { get; } = [];

    public HashSet<SimulatedHost> WithoutCarrier { get; } = [];

    /// <summary>How long a request, and again its answer, is under way at most.</summary>
    public int DelayMsMax { get; set; } = 20;
}

/// <summary>
/// A host's way to the arbiter. A swap may take effect after its caller has given up, or has lost its power.
/// </summary>
internal sealed class SimulatedArbiter(ClusterWorld world, SimulatedHost host, HostTime time)
    : ArbiterService.ArbiterServiceBase
{
    private SharedArbiter Arbiter => world.Arbiter;

    public override async Task<ReadRecordResponse> ReadRecord(ReadRecordRequest request, ServerCallContext context) =>
        new() { Record = await AskAsync(request.Access, () => Arbiter.Record) };

    public override async Task<SwapRecordResponse> SwapRecord(SwapRecordRequest request, ServerCallContext context) =>
        new()
        {
            Record = await AskAsync(
                request.Access, () => Arbiter.Record == request.Expected ? Store(request.Replacement) : Arbiter.Record),
        };

    public override async Task<ProbeGatewayResponse> ProbeGateway(
        ProbeGatewayRequest request, ServerCallContext context)
    {
        var reached = !Arbiter.WithoutGateway.Contains(host);
        await Task.Delay(TimeSpan.FromMilliseconds(reached ? 1 : 800), time);
        return new ProbeGatewayResponse { Reached = reached };
    }

    private ByteString Store(ByteString record)
    {
        var isForgotten = world.Misreading.Mistake == PlantedMistake.AloneForgotten
            && ArbiterRecord.Parser.ParseFrom(record).Alone.Length > 0;
        Arbiter.Record = isForgotten ? Arbiter.Record : record;
        return record;
    }

    private async Task<ByteString> AskAsync(ArbiterAccess access, Func<ByteString> carryOut)
    {
        var (there, back) = (world.HazardRandom.Next(Arbiter.DelayMsMax), world.HazardRandom.Next(Arbiter.DelayMsMax));
        ByteString? answer = null;
        if (!Arbiter.CutOff.Contains(host))
        {
            world.Events.Plan(there, () => answer = carryOut());
        }

        var (takes, timeout) = (TimeSpan.FromMilliseconds((there * 1.2) + back + 2), access.Timeout.ToTimeSpan());
        await Task.Delay(Arbiter.CutOff.Contains(host) || takes > timeout ? timeout : takes, time);
        return takes <= timeout && answer is not null
            ? answer
            : throw new RpcException(new Status(StatusCode.Unavailable, "no answer in time"));
    }
}
