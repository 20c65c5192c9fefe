using Microkernel.Api.StatusReporting;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel;
using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Core.Tests.StatusReporting;

public sealed class QuorumLossForecastTests
{
    private static readonly ClusterSnapshot Running = Snapshots.Online("a", "b", "c").Resources("ip", "web")
        .Run("a", "ip", "web");

    [Theory]
    [InlineData("a", 18, "ip web", "Everything on a stops in 42 s, unless the quorum returns.")]
    [InlineData("a", 61, "ip", "Everything on a stops now.")]
    [InlineData("a", 62, "", "Everything on a has stopped.")]
    public void Outlook_ByDefault_SaysWhenEverythingStopsAndThatItHas(
        string node, int seconds, string active, string outlook) =>
        Assert.Equal(outlook, Outlook(Running, node, seconds, active));

    [Theory]
    [InlineData(18)]
    [InlineData(62)]
    public void Outlook_OfAnIdleNode_SaysNothingAboutOtherNodes(int seconds) =>
        Assert.Equal("b runs nothing.", Outlook(Running, "b", seconds, ""));

    [Fact]
    public void Outlook_PolicyIsToFreeze_PromisesNoStop() => Assert.Equal(
        "What runs keeps running (noQuorumPolicy Freeze).",
        Outlook(
            Running.Declare("cluster", o => o.Cluster = new ClusterSpec { NoQuorumPolicy = NoQuorumPolicy.Freeze }),
            "a", 18, "ip web"));

    [Theory]
    [InlineData(18, "ip web", "a stops or demotes 1 of its 2 resources in 42 s, unless the quorum returns.")]
    [InlineData(62, "ip", "a has stopped or demoted all that needs a quorum, and keeps ip.")]
    public void Outlook_SomethingIsNotManaged_DoesNotSayEverything(int seconds, string active, string outlook) =>
        Assert.Equal(
            outlook,
            Outlook(Running.Declare("ip", o =>
                o.Resource = new ResourceSpec { Agent = "ocf:test:any", Maintenance = true }), "a", seconds, active));

    private static string Outlook(ClusterSnapshot snapshot, string node, int seconds, string active) =>
        QuorumLossForecast.Of(
            snapshot, new NodeIdentity("test", node, "1", 1, "1.0", "boot"),
            [.. active.Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Select(name => (name, snapshot.Resources[new ResourceOnNode(node, name)]))],
            TimeSpan.FromSeconds(seconds));
}
