using Microkernel.Api.Applications;
using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Core.Tests.StatusReporting;

public sealed class CheckRunsTests
{
    [Theory]
    [InlineData(true, Availability.Stopped, false)]
    [InlineData(true, Availability.Down, true)]
    [InlineData(true, Availability.Available, false)]
    [InlineData(false, Availability.Down, false)]
    public void Restart_WaitsForAnotherResourceWithACheck(bool hasCheck, Availability availability, bool waits)
    {
        var other = new ResourceStatus { Name = "db", Checked = hasCheck };
        other.Verdict = new() { Availability = availability };

        Assert.Equal(waits, CheckRuns.AwaitsOther(new ClusterSnapshot(), new() { Resources = { other } }, "app"));
    }
}
