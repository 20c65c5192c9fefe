using Microkernel.Api.Planning;
using Microkernel.Api.StatusReporting;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Core.Tests.StatusReporting;

public sealed class PendingRequestsTests
{
    private const string Unmanaged =
        "kind: Resource\nmetadata: { name: web }\nspec: { agent: 'ocf:test:any', managed: false }\n---\n";

    private static readonly ClusterSnapshot Running = Snapshots.Online("a", "b").Resources("web").Run("a", "web");

    [Fact]
    public void Pending_AllAsWanted_IsEmpty() => Assert.Empty(PendingOf(Running));

    [Theory]
    [InlineData(
        "kind: Node\nmetadata: { name: a }\nspec: { standby: true }", "a is to be emptied for its standby",
        "mkctl unstandby a")]
    [InlineData(
        "kind: Node\nmetadata: { name: a }\nspec: { leave: true }", "a is to go out of service", "mkctl node up a")]
    [InlineData(
        "kind: Group\nmetadata: { name: site }\nspec: { members: [web], targetRole: Stopped }",
        "web is disabled, and is to stop", "mkctl enable site")]
    [InlineData(
        "kind: Location\nmetadata: { name: cli-ban-web-on-a }\nspec: { resource: web, node: a, score: -INFINITY }",
        "web is banned from a, and is to leave", "mkctl unban web a")]
    public void Pending_ADeclarationThatIsNotSoYet_HasItsObstacleAndItsUndo(
        string manifest, string message, string undo)
    {
        var free = Assert.Single(PendingOf(Running.Declare(manifest)));
        var held = Assert.Single(PendingOf(Running.Declare(Unmanaged + manifest)));

        Assert.Equal((message, "", undo), (free.Message, free.Obstacle, free.Undo));
        Assert.Equal("web is unmanaged or in maintenance", held.Obstacle);
    }

    [Fact]
    public void Pending_RemovalOfANodeWhereAStopHasFailed_NamesThat()
    {
        var snapshot = Running.Record("a", "web", new ResourceRecord { State = RecordedState.StopFailed })
            .Write([Tables.Removals.Put("a", new RemovalRecord())]);

        var pending = Assert.Single(PendingOf(snapshot));

        Assert.Equal(
            (PendingKind.Removal, "web failed to stop on a", "mkctl cancel a"),
            (pending.Kind, pending.Obstacle, pending.Undo));
    }

    private static IEnumerable<PendingRequest> PendingOf(ClusterSnapshot snapshot)
    {
        var status = new GetStatusResponse
        {
            Nodes = { snapshot.Objects.Values.Where(one => one.Node is not null)
                .Select(one => new NodeStatus { Name = one.Metadata.Name, Standby = one.Node.Standby }) },
            Resources =
            {
                ResourceStatuses.Of(
                    new MonitoringGaps(snapshot, "a", null, _ => null), new TransitionPublisher(TimeProvider.System),
                    BlockedResources.None, DateTimeOffset.UnixEpoch),
            },
        };
        return new PendingRequests(snapshot, status, BlockedResources.None).All();
    }
}
