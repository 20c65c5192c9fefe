using Microkernel.Driver.V1;
using Microkernel.Kernel.Fencing;
using Microkernel.Model;

namespace Microkernel.Core.Tests.Fencing;

public sealed class FencingTimeoutsTests
{
    [Theory]
    [InlineData("20", null)]
    [InlineData("soon", null)]
    [InlineData("150", 450.0)]
    public void DefaultTimeout_FollowsAnAgentThatNeedsLonger(string powerTimeout, double? seconds)
    {
        var advice = new Parameter { Name = "power_timeout", DefaultValue = powerTimeout };

        Assert.Equal(seconds, FencingTimeouts.AdvisedBy(new Agent { Parameters = { advice } })?.TotalSeconds);
    }

    [Theory]
    [InlineData(2, 6.45)]
    [InlineData(20, 20)]
    public void HeartbeatTimeout_Raised_NeverToleratesLess(int seconds, double tolerance) => Assert.Equal(
        tolerance,
        EffectiveCluster.Of(new() { HeartbeatTimeout = new() { Seconds = seconds } }).Tolerance.TotalSeconds, 3);
}
