using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.Membership;

public sealed class QuorumLossStopsTests
{
    private static readonly string[] Names = ["lvm", "mount", "sql", "app", "mail"];

    private static readonly ClusterSnapshot Declared = Snapshots.Online("a").Resources(Names).Declare(
        """
        kind: Group
        metadata: { name: data }
        spec: { members: [lvm, mount, sql] }
        ---
        kind: Order
        metadata: { name: data-first }
        spec: { first: data, then: app }
        """);

    [Fact]
    public void Resources_AdoptedInAnyOrder_StopInTheDeclaredOne() =>
        Assert.Equal(
            "Stop app, Stop sql, Stop mount, Stop lvm", Orders(Declared.Run("a", Names), "mount", "lvm", "app", "sql"));

    [Fact]
    public void Resources_WhoseGroupWasTurnedRoundSince_StopAsTheyWereStarted()
    {
        var turned = Declared.Run("a", Names)
            .Declare("kind: Group\nmetadata: { name: data }\nspec: { members: [sql, mount, lvm] }");

        Assert.Equal("Stop sql, Stop mount, Stop lvm", Orders(turned, "lvm", "mount", "sql"));
    }

    [Fact]
    public void Stop_ThatFailed_HaltsWhatIsBelowIt()
    {
        var snapshot = Declared.Run("a", Names);
        snapshot.Resources[new("a", "sql")].State = RecordedState.StopFailed;

        Assert.Equal("Stop mail", Orders(snapshot, "lvm", "mount", "sql", "mail"));
    }

    [Fact]
    public void Resource_NotManaged_StaysWithAllThatItDependsOn()
    {
        var snapshot = Declared.Declare(
            "kind: Resource\nmetadata: { name: mount }\nspec: { agent: 'ocf:test:any', managed: false }");

        Assert.Equal("Stop app, Stop sql", Orders(snapshot.Run("a", Names), "lvm", "mount", "sql", "app"));
    }

    [Fact]
    public void Instance_UnderThePolicyToDemote_IsDemotedAfterWhatUsesIt()
    {
        var snapshot = Snapshots.Online("a").Resources("guest").Declare(
            """
            kind: Cluster
            metadata: { name: cluster }
            spec: { noQuorumPolicy: Demote }
            ---
            kind: Resource
            metadata: { name: disk }
            spec: { agent: "ocf:test:any", clone: { promotable: {} } }
            ---
            kind: Order
            metadata: { name: disk-first }
            spec: { first: disk, firstAction: Promote, then: guest, thenAction: Start }
            """).Run("a", "disk", "guest");
        Assert.Equal("Stop guest", Orders(snapshot, "disk", "guest"));

        snapshot.Resources[new("a", "disk")].Promoted = true;

        Assert.Equal("Stop guest, Demote disk", Orders(snapshot, "disk", "guest"));
    }

    [Theory]
    [InlineData("Mandatory", "Stop agent, Stop cache")]
    [InlineData("Optional", "Stop cache")]
    public void Resource_ThatNeedsNoQuorum_StopsOnlyWithWhatItRequires(string kind, string orders)
    {
        var snapshot = Snapshots.Online("a").Resources("cache").Declare(
            $$"""
            { kind: Resource, metadata: { name: agent }, spec: { agent: "ocf:test:any", requires: Nothing } }
            ---
            { kind: Order, metadata: { name: cache-first }, spec: { first: cache, then: agent, kind: {{kind}} } }
            """).Run("a", "cache", "agent");

        Assert.Equal(orders, Orders(snapshot, "cache", "agent"));
    }

    private static string Orders(ClusterSnapshot snapshot, params string[] active) => string.Join(
        ", ",
        QuorumLossStops.Of(snapshot, "a", [.. active.Select(name => (name, snapshot.Resources[new("a", name)]))])
            .Select(request => $"{request.Order} {request.Resource}"));
}
