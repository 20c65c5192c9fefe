using Grpc.Core;
using Grpc.Core.Interceptors;
using Microkernel.Api.Calls;
using Microkernel.Kernel.Threading;

namespace Microkernel.Core.Tests.Threading;

public sealed class MonotonicDeadlinesTests
{
    private readonly ManualTime _time = new();
    private bool _isEnded;

    [Fact]
    public async Task Call_WhileTheTimeOfDayIsSetBack_EndsWhenItsTimeHasPassed()
    {
        using var call = Call(new TaskCompletionSource<string>().Task);

        _time.Wall -= TimeSpan.FromHours(2);
        _time.Advance(TimeSpan.FromSeconds(7));

        var status = (await Assert.ThrowsAsync<RpcException>(() => call.ResponseAsync)).Status;
        Assert.Equal((StatusCode.DeadlineExceeded, "the call timed out"), (status.StatusCode, status.Detail));
        Assert.True(_isEnded);
    }

    [Theory]
    [InlineData(StatusCode.DeadlineExceeded, "", "the call timed out")]
    [InlineData(StatusCode.Internal, "", "the call failed (Internal)")]
    [InlineData(StatusCode.NotFound, "no such agent", "no such agent")]
    public async Task Call_ThatFails_KeepsItsCodeAndHasAReason(StatusCode code, string given, string expected)
    {
        using var call = Call(Task.FromException<string>(new RpcException(new Status(code, given))));

        var status = (await Assert.ThrowsAsync<RpcException>(() => call.ResponseAsync)).Status;

        Assert.Equal((code, expected), (status.StatusCode, status.Detail));
    }

    private AsyncUnaryCall<string> Call(Task<string> response)
    {
        var text = Marshallers.StringMarshaller;
        var context = new ClientInterceptorContext<string, string>(
            new Method<string, string>(MethodType.Unary, "s", "m", text, text), null,
            new CallOptions(deadline: _time.DeadlineAfter(TimeSpan.FromSeconds(5))));
        return new MonotonicDeadlines(_time).AsyncUnaryCall("", context, (_, _) => new AsyncUnaryCall<string>(
            response, Task.FromResult(new Metadata()), () => Status.DefaultSuccess, () => [], () => _isEnded = true));
    }
}
