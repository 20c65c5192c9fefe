using Microkernel.Drill.Hosts.Services;

namespace Microkernel.Drill.Tests;

public sealed class OwnUnitsTests
{
    [Theory]
    [InlineData("active", "disabled", "On b: systemctl enable microkerneld.service")]
    [InlineData("active", "enabled", null)]
    [InlineData("inactive", "disabled", null)]
    public void Core_ThatSystemdRunsButWouldNotStartAtBoot_IsAFinding(string now, string atBoot, string? remedy)
    {
        var shown = $"Id=microkerneld.service\nActiveState={now}\nUnitFileState={atBoot}\n\n"
            + "Id=microkernel-driver-ocf.service\nActiveState=active\nUnitFileState=enabled\n";

        Assert.Equal(remedy, OwnUnits.Judge("b", shown).SingleOrDefault()?.Remedy);
    }
}
