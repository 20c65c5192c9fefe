using Grpc.Core;
using Grpc.Core.Interceptors;
using Microkernel.Api.Calls;
using Microkernel.Kernel.Threading;

namespace Microkernel.Core.Tests.Threading;

public sealed class MonotonicDeadlinesTests
{
    [Fact]
    public async Task Call_WhileTheTimeOfDayIsSetBack_EndsWhenItsTimeHasPassed()
    {
        var time = new ManualTime();
        var text = Marshallers.StringMarshaller;
        var context = new ClientInterceptorContext<string, string>(
            new Method<string, string>(MethodType.Unary, "s", "m", text, text), null,
            new CallOptions(deadline: time.DeadlineAfter(TimeSpan.FromSeconds(5))));
        var isEnded = false;
        using var call = new MonotonicDeadlines(time).AsyncUnaryCall("", context, (_, _) => new AsyncUnaryCall<string>(
            new TaskCompletionSource<string>().Task, Task.FromResult(new Metadata()), () => Status.DefaultSuccess,
            () => [], () => isEnded = true));

        time.Wall -= TimeSpan.FromHours(2);
        time.Advance(TimeSpan.FromSeconds(7));

        Assert.Equal(
            StatusCode.DeadlineExceeded, (await Assert.ThrowsAsync<RpcException>(() => call.ResponseAsync)).StatusCode);
        Assert.True(isEnded);
    }
}
