using Microkernel.Cli.Doctor;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Doctor;

public sealed class WatchdogCheckTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("mkctl-watchdog").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Theory]
    [InlineData("microkerneld", "watchdog", "0", Severity.Info, "(iTCO_wdt) is held by the core")]
    [InlineData("microkerneld", "watchdog", "1", Severity.Warning, "nowayout")]
    [InlineData("systemd", "watchdog0", "0", Severity.Critical, "held by systemd (pid 17)")]
    [InlineData("sbd", "watchdog", "0", Severity.Critical, "held by sbd")]
    [InlineData("systemd", "watchdog1", "0", Severity.Warning, "not seen to hold it")]
    public void Look_ConfiguredDevice_IsGoodOnlyIfTheCoreHoldsItAndCanDisarmIt(
        string program, string holds, string nowayout, Severity severity, string message)
    {
        Write("sys/class/watchdog/watchdog0/identity", "iTCO_wdt");
        Write("sys/class/watchdog/watchdog0/nowayout", nowayout);
        Write("proc/17/comm", program);
        Directory.CreateDirectory($"{_root}/proc/17/fd");
        File.CreateSymbolicLink($"{_root}/proc/17/fd/3", $"{_root}/dev/{holds}");

        var finding = Look("watchdog: /dev/watchdog");

        Assert.Equal(severity, finding.Severity);
        Assert.Contains(message, finding.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Look_OnlyTheIpmiDriverIsLoaded_ListsIt()
    {
        Write("sys/module/ipmi_watchdog/parameters/action", "reset");

        Assert.Contains("watchdog (IPMI)", Look("node: a").Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("IPMI", "fence_ipmilan", true)]
    [InlineData("HPE iLO2+ HW Watchdog Timer", "fence_redfish", true)]
    [InlineData("iTCO_wdt", "fence_ipmilan", false)]
    [InlineData("IPMI", "fence_apc_snmp", false)]
    public void LookBeside_WatchdogAndFenceDevice_WarnsIfBothAreTheBmc(string identity, string agent, bool warns)
    {
        Write("sys/class/watchdog/watchdog0/identity", identity);
        Write("dev/watchdog", "");
        Write("microkerneld.yaml", "watchdog: /dev/watchdog");
        var device = new V1.Object { Metadata = new() { Name = "bmc" }, FenceDevice = new() { Agent = agent } };

        var findings = WatchdogCheck.LookBeside(NodeSettings.Read($"{_root}/microkerneld.yaml"), [device], _root);

        Assert.Equal(warns, findings.Any(finding => finding.Severity == Severity.Warning));
    }

    private Finding Look(string settings)
    {
        Write("dev/watchdog", "");
        Write("microkerneld.yaml", settings);
        return Assert.Single(WatchdogCheck.Look(NodeSettings.Read($"{_root}/microkerneld.yaml"), _root));
    }

    private void Write(string file, string line)
    {
        var path = Path.Combine(_root, file);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, line + "\n");
    }
}
