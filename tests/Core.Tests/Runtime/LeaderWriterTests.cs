using Grpc.Core;
using Microkernel.Core.Tests.State;
using Microkernel.Kernel.State;

namespace Microkernel.Core.Tests.Runtime;

public sealed class LeaderWriterTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Write_AfterAnotherLeaderWasRecorded_ChangesNothing()
    {
        await using var state = await TestState.StartAsync();
        var writer = new LeaderWriter(state.Writer, await state.LeaderAsync());
        await writer.WriteAsync([Tables.Moves.Put("web", new() { To = "a" })], Cancel);

        await state.LeaderAsync("b", term: 2);

        await Assert.ThrowsAsync<RpcException>(() => writer.WriteAsync([Tables.Moves.Delete("web")], Cancel));
        Assert.Null(await writer.CommitAsync(new Transaction().Delete(Tables.Moves, "web"), Cancel));
        Assert.Single((await state.Writer.ReadBarrierAsync(Cancel)).Moves);
    }
}
