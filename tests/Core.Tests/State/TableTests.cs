using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Api;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.State;

public sealed class TableTests
{
    private static readonly MemberRecord Online = new() { State = MemberState.Online };

    private static IEnumerable<Table> All => Tables.All.Concat(ApiTables.All);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public void Prefixes_AreThoseThatEarlierVersionsWrote()
    {
        string[] paths =
        [
            "agents/", "attributes/", "audit/", "cleanups/", "deletions/", "drill", "earlier-definitions/",
            "earlier-files/", "events/", "fencing/agents/", "fencing/arbiter", "fencing/devices/", "fencing/grants/",
            "fencing/history/", "fencing/requests/", "fencing/results/", "fencing/shots/", "fencing/targets/",
            "fencing/stand-ins", "fencing/worked/", "formation",
            "groups/events/", "groups/heads/", "heartbeat/keys", "highest-removed-id", "history", "leader",
            "member-list", "members/", "moves/", "notify", "objects-guard", "objects/", "obstacles/", "refreshes/",
            "removals/", "renames/", "reports/", "reservations/", "resources/", "restarts/", "not-running/",
            "security/authority", "security/issued/",
            "security/revoked/", "security/tokens/", "security/trust/", "incidents/", "jobs/", "backups/",
            "downtimes/",
        ];

        Assert.Equal(paths.Select(path => "/microkernel/" + path).Order(), All.Select(table => table.Prefix).Order());
    }

    [Fact]
    public void Keys_OfSeveralParts_AreThoseThatEarlierVersionsWrote()
    {
        Assert.Equal("/microkernel/resources/a/web:1", Tables.Resources.KeyOf(new("a", "web:1")));
        Assert.Equal("/microkernel/refreshes//", Tables.Refreshes.KeyOf(new("", "")));
        Assert.Equal("/microkernel/restarts/web/7", Tables.RestartKey("web", 7));
        Assert.Equal("/microkernel/deletions/00000000000000000007", Tables.DeletionKey(7));
    }

    [Fact]
    public void Key_BelongsToOneTable() =>
        Assert.All(All, table => Assert.Single(All, other => other.Contains(table.Prefix)));

    [Fact]
    public void Row_ThatWasPut_HasItsKeyAndRevisionUntilItIsDeleted()
    {
        var at = new AttributeOfNode("a", "path:/dev/sda");
        var before = ClusterSnapshot.Empty.With(Tables.Members.Put("a", Online));

        var after = before.With(Tables.Attributes.Put(at, new AttributeRecord { Value = "1" }));

        Assert.Equal(("1", 2), (after.Attributes[at].Value, after.Attributes.RevisionOf(at)));
        Assert.Empty(before.Attributes);
        Assert.Same(before.Members, after.Members);
        Assert.Equal(0, after.With(Tables.Attributes.Delete(at)).Attributes.RevisionOf(at));
    }

    [Theory]
    [InlineData("events/1/a")]
    [InlineData("leader-of-a-later-version")]
    [InlineData("resources/without-a-node")]
    public void Key_ThatSnapshotsDoNotHold_ChangesNothing(string path) =>
        Assert.Same(ClusterSnapshot.Empty, ClusterSnapshot.Empty.With(Table.Root + path, ByteString.Empty, 1));

    [Fact]
    public void Table_OfAnotherProject_IsHeldByTheSnapshotsThatAreGivenIt()
    {
        var notes = new Table<string, StringValue>("notes/", KeyFormat.Name, StringValue.Parser);
        var write = notes.Put("a", new StringValue { Value = "text" });

        Assert.Equal("text", new ClusterSnapshot(notes).With(write).RowsOf(notes)["a"].Value);
        Assert.Empty(ClusterSnapshot.Empty.With(write).RowsOf(notes));
    }

    [Fact]
    public void Transaction_WithoutWrites_HasAReadThatNeedsAQuorum()
    {
        var request = new Transaction().If(Tables.Leader.AtRevision(1)).ToRequest();

        Assert.False(Assert.Single(request.Success).RequestRange.Serializable);
    }

    [Fact]
    public async Task Transaction_WhoseRowHasChanged_WritesNothing()
    {
        await using var state = await TestState.StartAsync();
        var before = state.Tracker.Current;
        var join = new Transaction().IfUnchanged(Tables.Members, "a", before).Put(Tables.Members, "a", Online);
        var after = await state.Writer.CommitAndWaitAsync(join, Cancel);

        Assert.Null(await DeleteAsync(before));
        Assert.Equal(Online, (await state.Writer.ReadBarrierAsync(Cancel)).Members["a"]);
        Assert.Empty((await DeleteAsync(after!))!.Members);

        Task<ClusterSnapshot?> DeleteAsync(ClusterSnapshot read) => state.Writer.CommitAndWaitAsync(
            new Transaction().IfUnchanged(Tables.Members, "a", read).Delete(Tables.Members, "a"), Cancel);
    }
}
