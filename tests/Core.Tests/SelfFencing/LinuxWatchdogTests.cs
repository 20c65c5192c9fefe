using Microkernel.Core.Machine;

namespace Microkernel.Core.Tests.SelfFencing;

public sealed class LinuxWatchdogTests
{
    [Theory]
    [InlineData("iTCO_wdt", 0x8180u, "", true)]
    [InlineData("iTCO_wdt", 0x8180u, "none", true)]
    [InlineData("stops at any close", 0x8080u, "", false)]
    [InlineData("IPMI", 0u, "reset", true)]
    [InlineData("IPMI", 0u, "power_cycle", true)]
    [InlineData("IPMI", 0u, "none", false)]
    public void Watchdog_IsAccepted_OnlyIfItResetsTheHostAfterItsHolderDied(
        string identity, uint options, string ipmiAction, bool accepted) =>
        Assert.Equal(accepted, LinuxWatchdog.FlawOf(identity, options, ipmiAction) is null);
}
