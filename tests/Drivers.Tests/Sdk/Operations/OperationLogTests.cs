using Grpc.Core;

namespace Microkernel.Driver.Tests.Operations;

public sealed class OperationLogTests
{
    [Fact]
    public async Task Run_AskedAgainRightAfterARefusal_ExecutesAgainAndRemembersThat()
    {
        var log = new OperationLog<int>();
        var first = new TaskCompletionSource<int>();
        var refused = log.RunAsync("op", default, () => first.Task);

        first.SetException(new RpcException(new Status(StatusCode.InvalidArgument, "no")));
        var again = log.RunAsync("op", default, () => Task.FromResult(2));

        await Assert.ThrowsAsync<RpcException>(() => refused);
        Assert.Equal(2, await again);
        Assert.Equal(2, await log.RunAsync("op", default, () => Task.FromResult(3)));
    }
}
