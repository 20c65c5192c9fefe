using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Fencing;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.SelfFencing;

public sealed class WatchdogTimingTests
{
    private static readonly WatchdogReport Current = WatchdogTiming.Report("iTCO_wdt", TimeSpan.FromSeconds(10));
    private static readonly WatchdogReport Earlier = new() { Timeout = new Duration { Seconds = 10 } };

    [Fact]
    public void Report_ReadByAnEarlierLeader_HasTheWorstCaseAsItsTimeout() => Assert.Equal(40, Current.Timeout.Seconds);

    [Fact]
    public void Wait_ForANodeOfAnyVersion_CoversTwoExpiriesBeforeAndAfterTheClose() => Assert.All(
        [Current, Earlier],
        report => Assert.Equal(
            64.5, WatchdogTiming.SureAfter(TimeSpan.FromSeconds(10), WatchdogTiming.ResetBound(report)).TotalSeconds));

    [Theory]
    [InlineData(10)]
    [InlineData(40)]
    public void Bound_OfAPairWhoseStateAnyVersionWrote_CoversTheWorstDevice(int stored)
    {
        var state = new ArbiterState { WatchdogTimeout = new Duration { Seconds = stored } };

        Assert.Equal(40, WatchdogTiming.ResetBound(state, Current).TotalSeconds);
        Assert.Equal(40, WatchdogTiming.ResetBound(state, Earlier).TotalSeconds);
        Assert.Equal(4 * stored, WatchdogTiming.ResetBound(state, null).TotalSeconds);
    }

    [Theory]
    [InlineData(true, "first", true)]
    [InlineData(true, "second", false)]
    [InlineData(false, "first", false)]
    public void Watchdog_WithdrawnDuringTheWait_IsDoubtedForAnEarlierCoreWithoutAReboot(
        bool isEarlier, string bootNow, bool doubted) =>
        Assert.Equal(doubted, WatchdogFence.MayHaveDisarmed(
            new NodeReport { BootId = "first", Watchdog = isEarlier ? Earlier : Current },
            new NodeReport { BootId = bootNow }));
}
