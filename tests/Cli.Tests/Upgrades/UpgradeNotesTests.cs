using Microkernel.Cli.Failures;
using Microkernel.Cli.Upgrades;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Upgrades;

public sealed class UpgradeNotesTests
{
    private static readonly V1.Object[] Objects =
        [Resource("a", "drbd:volume"), Resource("b", "drbd:volume"), Resource("c", "systemd:nginx")];

    [Theory]
    [InlineData("0.4.0", "0.5.0")]
    [InlineData("0.5.0", "0.4.0+0729c8b6")]
    public void Objects_WithTheSameChange_ShareANote(string core, string driver) => Assert.StartsWith(
        "Resource/a, Resource/b: ", Assert.Single(UpgradeNotes.Of(Objects, With(core, driver))),
        StringComparison.Ordinal);

    [Fact]
    public void Cluster_ThatIsUpgraded_GetsNone() => Assert.Empty(UpgradeNotes.Of(Objects, With("0.5.0", "0.5.0")));

    [Theory]
    [InlineData("0.1.0", NodeState.Online, true)]
    [InlineData("0.3.0", NodeState.Online, true)]
    [InlineData("0.3.0", NodeState.Offline, false)]
    [InlineData("0.4.0", NodeState.Online, false)]
    [InlineData("0.10.0", NodeState.Online, false)]
    public void Upgrade_BesideARunningCoreBeforeThePreviousRelease_IsRefused(
        string version, NodeState state, bool isRefused)
    {
        var status = new GetStatusResponse { Nodes = { new NodeStatus { Version = version, State = state } } };

        Assert.Equal(isRefused, Record.Exception(() => UpgradeNotes.CheckVersions(status)) is CommandFailure);
    }

    private static V1.Object Resource(string name, string agent) =>
        new() { Metadata = new() { Name = name }, Resource = new() { Agent = agent } };

    private static GetStatusResponse With(string core, string driver) =>
        new() { Nodes = { new NodeStatus { Version = core, Drivers = { new DriverStatus { Version = driver } } } } };
}
