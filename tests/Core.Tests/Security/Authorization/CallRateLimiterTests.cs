using Microkernel.Api.Audit;
using Microkernel.Api.Security;
using Microkernel.Security.Identities;

namespace Microkernel.Security.Tests.Authorization;

public sealed class CallRateLimiterTests
{
    private readonly ManualTime _time = new();
    private readonly CallRateLimiter _rateLimiter;

    public CallRateLimiterTests() => _rateLimiter = new CallRateLimiter(_time);

    [Fact]
    public void Caller_InALoop_IsStoppedAndOthersAreNot()
    {
        var loop = new Caller(Role.Viewer, "loop", "1", "10.0.0.1");
        int Taken() => Enumerable.Range(0, 2 * CallRateLimiter.Burst).Count(_ => _rateLimiter.TryTake(loop));

        Assert.Equal(CallRateLimiter.Burst, Taken());
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(CallRateLimiter.PerSecond, Taken());
        _time.Advance(TimeSpan.FromHours(1));
        Assert.Equal(CallRateLimiter.Burst, Taken());
        Assert.True(_rateLimiter.TryTake(loop with { Name = "anna" }));
        Assert.True(_rateLimiter.TryTake(Caller.Stranger("10.0.0.1")));
    }

    [Fact]
    public void Node_IsNotBounded()
    {
        var node = new Caller(Role.Node, "n1", "2", "10.0.0.2");
        Assert.All(Enumerable.Range(0, 2 * CallRateLimiter.Burst), _ => Assert.True(_rateLimiter.TryTake(node)));
    }
}
