using Microkernel.Api;
using Microkernel.Core.Drivers;
using Microkernel.Core.Tests.State;
using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Manifests;
using Microkernel.Model;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.Drivers;

public sealed class DriverDemandTests
{
    private static readonly DriverDemand Demand = new(SidecarClients.NeededBy);

    [Theory]
    [InlineData(Capability.Resources, "Resource", "{agent: 'drbd:resource'}", true)]
    [InlineData(Capability.Resources, "Resource", "{agent: 'ocf:linbit:drbd'}", false)]
    [InlineData(Capability.Fencing, "FenceDevice", "{agent: fence_ipmilan}", true)]
    [InlineData(Capability.Fencing, "FenceDevice", "{agent: watchdog}", false)]
    [InlineData(Capability.Arbiter, "FenceDevice", "{agent: arbiter}", true)]
    [InlineData(Capability.Arbiter, "FenceDevice", "{agent: fence_ipmilan}", false)]
    [InlineData(Capability.Files, "File", "{path: /etc/motd}", true)]
    [InlineData(Capability.Files, "Node", "{}", false)]
    [InlineData(Capability.Files, "Node", "{maintenance: true}", true)]
    [InlineData(Capability.Notify, "Alert", "{}", true)]
    [InlineData(Capability.Notify, "Node", "{}", false)]
    [InlineData(Capability.Heartbeat, "Node", "{}", true)]
    [InlineData((Capability)99, "Node", "{}", true)]
    public async Task Driver_IsNeededByWhatIsDeclared(Capability capability, string kind, string spec, bool needed)
    {
        await using var state = await TestState.StartAsync();
        var declared = ManifestReader.Read($"kind: {kind}\nmetadata: {{name: a}}\nspec: {spec}\n")[0].Object;
        await state.DeclareAsync(declared);

        Assert.Equal(needed, Demand.IsNeeded(Drbd(capability), state.Tracker.Current, "a"));
    }

    [Theory]
    [InlineData("a", RecordedState.Started, true)]
    [InlineData("a", RecordedState.Unspecified, true)]
    [InlineData("a", RecordedState.Stopped, false)]
    [InlineData("b", RecordedState.Started, false)]
    public async Task Driver_OfADeletedResource_IsNeededWhereThatMayRun(string node, RecordedState found, bool needed)
    {
        await using var state = await TestState.StartAsync();
        await state.WriteAsync(Tables.Resources.Put(
            new(node, "disk"), new ResourceRecord { Agent = "drbd:resource", State = found }));

        Assert.Equal(needed, Demand.IsNeeded(Drbd(Capability.Resources), state.Tracker.Current, "a"));
    }

    private static HandshakeResponse Drbd(Capability capability) =>
        new() { Capabilities = { capability }, AgentClasses = { "drbd" } };
}
