using Google.Protobuf;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.State;

public sealed class ClusterTrackerTests
{
    [Fact]
    public async Task WaitFor_WrittenWhileTheTrackerStarts_HasTheWrite()
    {
        // The write falls between the tracker's first reading and its watch in some of these.
        for (var i = 0; i < 50; i++)
        {
            await using var state = await TestState.StartAsync();

            await state.SetMemberAsync(MemberState.Online);

            Assert.Contains("a", state.Tracker.Current.Members.Keys);
        }
    }

    [Fact]
    public async Task Follow_OtherPartsChange_CallsBackOnlyForItsOwn()
    {
        await using var state = await TestState.StartAsync();
        var calls = 0;
        state.Tracker.Follow(now => now.Members, () => calls++);

        await state.LeaderAsync(term: 1);
        await state.SetMemberAsync(MemberState.Online);
        await state.LeaderAsync(term: 2);
        await state.LeaderAsync(term: 3);

        Assert.Equal(1, calls);
    }

    [Fact]
    public async Task WaitFor_LastChangeIsOfAnotherProgramsKey_DoesNotWaitForEver()
    {
        await using var state = await TestState.StartAsync();
        await state.SetMemberAsync(MemberState.Online);
        var revision = await state.Writer.CommitAsync(
            new Transaction(StoreOperations.Put("/elsewhere", ByteString.Empty)),
            TestContext.Current.CancellationToken) ?? 0;

        var snapshot = await state.Tracker.WaitForAsync(revision, TestContext.Current.CancellationToken);

        Assert.True(snapshot.Revision >= revision);
        Assert.Contains("a", snapshot.Members.Keys);
    }
}
