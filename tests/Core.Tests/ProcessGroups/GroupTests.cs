using System.Globalization;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Core.Tests.State;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.ProcessGroups;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.ProcessGroups;

/// <summary>What members of a group see of each other, whatever happens to their drivers in between.</summary>
public sealed class GroupTests : IAsyncLifetime
{
    private const string Group = "locks";

    private TestState _state = null!;
    private GroupStore _groups = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _state = await TestState.StartAsync();
        _groups = new GroupStore(_state.Store, _state.Writer);
    }

    public ValueTask DisposeAsync() => _state.DisposeAsync();

    [Fact]
    public async Task Join_Nodes_GiveEachViewToAllInTheSameOrder()
    {
        var (a, b) = (await NodeAsync("a"), await NodeAsync("b"));
        await b.JoinAsync(Group, ByteString.CopyFromUtf8("10.0.0.2"), Cancel);
        await a.JoinAsync(Group, ByteString.CopyFromUtf8("10.0.0.1"), Cancel);
        await b.LeaveAsync(Group, Cancel);

        var views = (await EventsAsync(after: 0, count: 3)).Select(happened => happened.View).ToList();

        Assert.Equal([1UL, 2UL, 3UL], views.Select(view => view.Epoch));
        Assert.Equal(["b=1", "a=2 b=1", "a=2"], views.Select(view => string.Join(
            ' ', view.Members.Select(member => $"{member.Node}={member.Id}"))));
        Assert.Equal("10.0.0.1", views[1].Members[0].Data.ToStringUtf8());
        Assert.Equal(["a"], views[1].Joined);
        Assert.Equal(["b"], views[2].Left);
    }

    [Fact]
    public async Task Join_ThatChangesNothing_VoidsWritesThatAreStillUnderWay()
    {
        var a = await NodeAsync("a");
        await a.JoinAsync(Group, ByteString.Empty, Cancel);
        var key = Tables.Groups.KeyOf(Group);
        var read = await _state.Store.RangeAsync(
            new Etcdserverpb.RangeRequest { Key = ByteString.CopyFromUtf8(key) }, Cancel);

        await a.JoinAsync(Group, ByteString.Empty, Cancel);

        Assert.Null(await _state.Writer.CommitAsync(
            new Transaction(Tables.Groups.Delete(Group))
                .If(Tables.Groups.AtRevision(Group, read.Kvs[0].ModRevision)),
            Cancel));
    }

    [Fact]
    public async Task Join_AgainAfterTheDriverDied_GetsTheViewThatThereIs()
    {
        var a = await NodeAsync("a");
        var first = await a.JoinAsync(Group, ByteString.Empty, Cancel);

        Assert.Equal(first, await a.JoinAsync(Group, ByteString.Empty, Cancel));
    }

    [Fact]
    public async Task Join_AfterAReboot_TellsFirstThatTheFormerBootIsLost()
    {
        await (await NodeAsync("b", boot: "1")).JoinAsync(Group, ByteString.Empty, Cancel);
        await (await NodeAsync("b", boot: "2")).JoinAsync(Group, ByteString.Empty, Cancel);

        var views = (await EventsAsync(after: 1, count: 2)).Select(happened => happened.View).ToList();

        Assert.Equal(["b"], views[0].Lost);
        Assert.Empty(views[0].Members);
        Assert.Equal(["b"], views[1].Joined);
    }

    [Fact]
    public async Task Join_NodeThatIsNotOnline_IsRefused()
    {
        var a = await NodeAsync("a");
        await _state.WriteAsync(Tables.Members.Put(
            "a", new MemberRecord { State = MemberState.Unclean, Incarnation = "a1" }));

        var refused = await Assert.ThrowsAsync<RpcException>(() => a.JoinAsync(Group, ByteString.Empty, Cancel));

        Assert.Equal(StatusCode.FailedPrecondition, refused.StatusCode);
    }

    [Fact]
    public async Task Barrier_EndsForNobodyBeforeAllHaveReachedIt()
    {
        var (a, b) = (await NodeAsync("a"), await NodeAsync("b"));
        await a.JoinAsync(Group, ByteString.Empty, Cancel);
        var view = (await b.JoinAsync(Group, ByteString.Empty, Cancel)).View;

        var first = a.PassAsync(Group, view.Epoch, "stopped", Cancel);
        await _groups.ChangeAsync("another", builder => builder.Join("a", "1", ByteString.Empty), Cancel);
        Assert.False(first.IsCompleted);

        await b.PassAsync(Group, view.Epoch, "stopped", Cancel);
        await first;
        // As a driver asks that died after it had passed.
        await a.PassAsync(Group, view.Epoch, "stopped", Cancel);
    }

    [Fact]
    public async Task Barrier_MemberIsLost_EndsWithTheView()
    {
        var (a, b) = (await NodeAsync("a"), await NodeAsync("b"));
        await a.JoinAsync(Group, ByteString.Empty, Cancel);
        var view = (await b.JoinAsync(Group, ByteString.Empty, Cancel)).View;
        var waiting = a.PassAsync(Group, view.Epoch, "stopped", Cancel);

        await _groups.ChangeAsync(Group, builder => builder.Lose("b", "1"), Cancel);

        Assert.Equal(StatusCode.Aborted, (await Assert.ThrowsAsync<RpcException>(() => waiting)).StatusCode);
        Assert.Equal(["b"], (await EventsAsync(after: 2, count: 1))[0].View.Lost);
    }

    [Fact]
    public async Task Message_SentAgain_StandsOnceAmongTheEvents()
    {
        var a = await NodeAsync("a");
        var joined = await a.JoinAsync(Group, ByteString.Empty, Cancel);

        var sequence = await a.SendAsync(Group, "1", ByteString.CopyFromUtf8("hello"), Cancel);
        Assert.Equal(sequence, await a.SendAsync(Group, "1", ByteString.CopyFromUtf8("hello"), Cancel));
        await a.SendAsync(Group, "2", ByteString.CopyFromUtf8("bye"), Cancel);

        Assert.Equal(
            ["hello", "bye"],
            (await EventsAsync(joined.Sequence, count: 2)).Select(happened => happened.Message.Payload.ToStringUtf8()));
    }

    [Fact]
    public async Task Follow_AfterMoreThanIsKept_IsRefused()
    {
        var a = await NodeAsync("a");
        var joined = await a.JoinAsync(Group, ByteString.Empty, Cancel);
        for (var i = 0; i < 1001; i++)
        {
            await a.SendAsync(Group, i.ToString(CultureInfo.InvariantCulture), ByteString.Empty, Cancel);
        }

        var refused = await Assert.ThrowsAsync<RpcException>(() => EventsAsync(joined.Sequence, count: 1));

        Assert.Equal(StatusCode.OutOfRange, refused.StatusCode);
        Assert.Equal(1000, (await EventsAsync(joined.Sequence + 1, count: 1000)).Count);
    }

    /// <summary>A node that is online, as its drivers see groups.</summary>
    private async Task<GroupMembers> NodeAsync(string name, string boot = "1")
    {
        await _state.WriteAsync(Tables.Members.Put(
            name, new MemberRecord { State = MemberState.Online, Incarnation = $"{name}{boot}" }));
        return new GroupMembers(
            _groups, _state.Tracker, new NodeIdentity("test", name, $"{name}{boot}", 1, "1.0", boot),
            _state.Context);
    }

    private async Task<List<GroupEvent>> EventsAsync(ulong after, int count)
    {
        var events = new List<GroupEvent>();
        await foreach (var happened in _groups.FollowAsync(Group, after, Cancel))
        {
            events.Add(happened);
            if (events.Count == count)
            {
                break;
            }
        }
        return events;
    }
}
