using Microkernel.Core.Tests.State;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microsoft.Extensions.Logging.Abstractions;

namespace Microkernel.Core.Tests.SelfFencing;

public class GrantRenewerTests
{
    [Fact]
    public async Task Grant_OnlineNode_IsGiven()
    {
        await using var state = await TestState.StartAsync();
        await state.SetMemberAsync(MemberState.Online);
        var grants = Keeper(state);

        state.Run(grants);

        await Eventually.TrueAsync(() => grants.SinceGrant is not null, "a grant");
        Assert.True(grants.MayStart);
    }

    [Theory]
    [InlineData(MemberState.Unclean, "a1")]
    [InlineData(MemberState.Offline, "a1")]
    [InlineData(MemberState.Online, "a0")]
    public async Task Grant_NodeThatIsNotOnlineInThisLife_IsNeverGiven(MemberState member, string incarnation)
    {
        await using var state = await TestState.StartAsync();
        await state.SetMemberAsync(member, incarnation);
        var grants = Keeper(state);

        await grants.ReconcileAsync(state.Tracker.Current, TestContext.Current.CancellationToken);

        Assert.Null(grants.SinceGrant);
        Assert.False(grants.MayStart);
    }

    [Fact]
    public async Task Grant_LeaderChangedItsMindMeanwhile_ChangesNothing()
    {
        await using var state = await TestState.StartAsync();
        await state.SetMemberAsync(MemberState.Online);
        var seen = state.Tracker.Current.Members.RevisionOf("a");
        await state.SetMemberAsync(MemberState.Unclean);

        var granted = await state.Writer.CommitAsync(
            new Transaction()
                .If(Tables.Members.AtRevision("a", seen))
                .Put(Tables.Grants, "a", new GrantRecord()),
            TestContext.Current.CancellationToken);

        Assert.Null(granted);
    }

    private static GrantRenewer Keeper(TestState state) => new(
        state.Options, state.Tracker, state.Writer, state.Self, TimeProvider.System, NullLogger<GrantRenewer>.Instance);
}
