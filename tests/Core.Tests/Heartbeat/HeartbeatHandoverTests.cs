using Google.Protobuf;
using Grpc.Core;
using Microkernel.Core.Tests.Drivers;
using Microkernel.Core.Tests.State;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Heartbeat;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Security.Sealing;
using Microkernel.V1;
using Microsoft.Extensions.Logging.Abstractions;
using Object = Microkernel.V1.Object;

namespace Microkernel.Core.Tests.Heartbeat;

/// <summary>A core and its heartbeat driver that are upgraded at the same time.</summary>
public sealed class HeartbeatHandoverTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Swap_BeforeTheCoreHasListenedToAnybody_LeavesItListening(bool succeeds)
    {
        await using var state = await TestState.StartAsync();
        await state.WriteAsync(Tables.HeartbeatKey.Put(new HeartbeatKeyRecord
        {
            Current = new HeartbeatKeyMaterial { Id = 1, Secret = ByteString.CopyFrom(new byte[32]) },
        }));
        var ring = new Object
        {
            Metadata = new ObjectMeta { Name = "hb0" },
            Ring = new RingSpec
            {
                Addresses =
                {
                    new RingAddress { Node = "a", Address = "10.0.0.1" },
                    new RingAddress { Node = "b", Address = "10.0.0.2" },
                },
            },
        };
        await state.DeclareAsync(ring);
        await using var bench = await DriverBench.StartAsync();
        var old = await bench.AddAsync(
            "a", configure: builder => builder.AddService(Capability.Heartbeat, _ => new Rings()));
        var successor = await bench.AddAsync(
            "b", configure: builder => builder.AddService(Capability.Heartbeat, _ => new Rings()));
        var peers = new PeerTable(TimeProvider.System);
        var configurator = new HeartbeatConfigurator(
            bench.Host, state.Tracker, new SecretVault(new DataKeyRing([])), peers,
            new CoreHandshake("test", "a", 1, "1.0", ""), new ManualQuorum(),
            TimeProvider.System, NullLogger<HeartbeatConfigurator>.Instance);
        IHeartbeatHandover rings = configurator;
        var cancel = TestContext.Current.CancellationToken;

        if (succeeds)
        {
            await state.Context.InvokeAsync(() => rings.HandOverAsync(old, successor, cancel));
        }
        else
        {
            await state.Context.InvokeAsync(() => rings.TakeBackAsync(old, cancel));
        }

        Assert.NotNull(peers.ListeningSince);
    }

    private sealed class Rings : HeartbeatService.HeartbeatServiceBase
    {
        public override Task<ConfigureResponse> Configure(ConfigureRequest request, ServerCallContext context) =>
            Task.FromResult(new ConfigureResponse());
    }
}
