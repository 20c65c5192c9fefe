using System.Collections.Concurrent;
using Microkernel.Api.StatusReporting;
using Microkernel.Core.Tests.Drivers;
using Microkernel.Core.Tests.Membership;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Manifests;
using Microkernel.V1;

namespace Microkernel.Core.Tests.Fencing;

/// <summary>An earlier version stored levels that give each node the devices of both.</summary>
public sealed class MisdirectedLevelTests
{
    private static readonly ClusterSnapshot Stored = ManifestReader.Read("""
        {kind: Node, metadata: {name: east}}
        ---
        {kind: Node, metadata: {name: west}}
        ---
        {kind: FenceDevice, metadata: {name: kill-east}, spec: {agent: fence_cloud, parameters: {port: east}}}
        ---
        {kind: FenceDevice, metadata: {name: kill-west}, spec: {agent: fence_cloud, parameters: {port: west}}}
        ---
        {kind: FencingLevel, metadata: {name: east-1}, spec: {node: east, level: 1, devices: [{device: kill-east}]}}
        ---
        {kind: FencingLevel, metadata: {name: west-1}, spec: {node: west, level: 1, devices: [{device: kill-east}]}}
        ---
        {kind: FencingLevel, metadata: {name: west-2}, spec: {node: west, level: 2, devices: [{device: kill-west}]}}
        """).Aggregate(ClusterSnapshot.Empty, (snapshot, manifest) => snapshot.Declared(manifest.Object));

    private readonly Cloud _cloud = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("west", "west-2")]
    [InlineData("east", "east-1")]
    public async Task TakePower_SwitchesTheLostNodeAlone(string lost, string proof)
    {
        await using var bench = await DriverBench.StartAsync();
        using var metrics = new DriverMetrics(bench.Host);
        var time = TimeProvider.System;
        var peers = new PeerTable(time);
        var devices = await ShooterAsync(bench, metrics);
        var credibility = new DeviceCredibility(devices, new(bench.Host, tracker: null!, writer: null!, time), peers);
        var dispatcher =
            new FenceDeviceDispatcher(devices, watchdog: null!, new(), nodes: null!, credibility, Self, time);

        var level = await new FencingLevels(dispatcher, new(devices, credibility), new(peers, time), new(1), time)
            .TakePowerAsync(Stored, new FencingRequest(lost, "a test", new LeaderToken(1, 1)), [], Cancel);

        Assert.Equal([lost], _cloud.SwitchedOff);
        Assert.Equal(proof, level?.Metadata.Name);
    }

    [Fact]
    public async Task Take_AskedByALeaderThatDoesNotSkipTheLevel_SwitchesNothingAndProvesNothing()
    {
        await using var bench = await DriverBench.StartAsync();
        using var metrics = new DriverMetrics(bench.Host);
        var deviceClient = await ShooterAsync(bench, metrics);

        var taken = await deviceClient.TakeAsync(
            Stored, "west", new FencingStep { Device = "kill-east" }, "1", new FencingToken { Term = 1, Step = 1 },
            Cancel);

        Assert.Equal(
            (false, "not used: it switches port=east, which is declared for east"), (taken.Succeeded, taken.Reason));
        Assert.Empty(_cloud.SwitchedOff);
    }

    [Fact]
    public void Status_NamesTheLevelAndWhoseTargetItSwitches()
    {
        var problems = ProblemFinder.Find(new GetStatusResponse { Quorate = true, Leader = "east" }, Stored, _ => null);

        var problem = Assert.Single(problems, one => one.Code == "MK-FENCE-TARGET");
        Assert.Equal(
            "Fence device kill-east cannot fence west: it switches port=east, which is declared for east. Level west-1 is skipped.",
            problem.Message);
    }

    private static NodeIdentity Self => new("c", "n1", "n1", 1, "1.0", "boot");

    private async Task<FenceDeviceClient> ShooterAsync(DriverBench bench, DriverMetrics metrics)
    {
        await bench.AddAsync(
            "a", configure: builder => builder.AddFencing(_ => new FixedAgentClass<IFenceAgent>("fence", [_cloud])));
        return new FenceDeviceClient(bench.Host, metrics, new SecretVault(keys: null!), Self, TimeProvider.System);
    }

    /// <summary>Switches off the machine that its port names, and verifies that.</summary>
    private sealed class Cloud : IFenceAgent
    {
        public string Name => "fence:fence_cloud";

        public ConcurrentQueue<string> SwitchedOff { get; } = [];

        public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) =>
            ValueTask.FromResult(new Agent { Name = Name, Actions = { new AgentAction { Name = "off" } } });

        public Task<FenceResult> FenceAsync(FenceOperation operation, CancellationToken cancellationToken)
        {
            SwitchedOff.Enqueue(operation.Parameters.Values["port"]);
            return Task.FromResult(new FenceResult(true, FenceVerdict.VerifiedOff));
        }
    }
}
