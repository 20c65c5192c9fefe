using System.Globalization;
using System.Text.RegularExpressions;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Bonding.Tests;

/// <summary>Bridges of a real kernel, in network namespaces.</summary>
public sealed partial class BridgeTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly TwoHosts _hosts = new();

    /// <summary>Two cables between two bridges are a loop, whose broadcasts would take all processors.</summary>
    public BridgeTests()
    {
        _hosts.There("link set far0 type bridge_slave isolated on");
        _hosts.There("link set far1 type bridge_slave isolated on");
    }

    public void Dispose()
    {
        _hosts.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Start_NothingThere_IsMadeAsDeclared()
    {
        await using var driver = await BondingDriver.StartAsync(_hosts, _folder);

        var started = await driver.ActAsync(
            ResourceAction.Start,
            ("ports", "eth0,eth1"), ("stp", "true"), ("forward-delay", "4s"), ("hello-time", "1s"),
            ("max-age", "6s"), ("path-cost.eth1", "19"), ("priority", "4096"), ("mtu", "1400"),
            ("mac", "52:54:00:12:34:56"), ("addresses", "10.99.8.9/24"), ("on.n1.addresses", "10.99.8.1/24"),
            ("gateway", TwoHosts.Neighbour));

        Assert.Equal((Outcome.Ok, ResourceState.Started, ""), (started.Outcome, started.State, started.Reason));
        string[] files =
        [
            "br0/bridge/stp_state", "br0/bridge/forward_delay", "br0/bridge/hello_time", "br0/bridge/priority",
            "eth1/brport/path_cost", "br0/mtu", "br0/address",
        ];
        Assert.Equal(["1", "400", "100", "4096", "19", "1400", "52:54:00:12:34:56"], files.Select(_hosts.Sysfs));
        Assert.Contains("10.99.8.1/24", _hosts.Here("address show dev br0"), StringComparison.Ordinal);
        Assert.DoesNotContain("10.99.8.9/24", _hosts.Here("address show dev br0"), StringComparison.Ordinal);
        Assert.Contains("via 10.99.8.2 dev br0", _hosts.Here("route show default"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Start_BridgeInUse_IsAdoptedWithoutLosingAPacket()
    {
        _hosts.Here("link add br0 type bridge");
        _hosts.Here("link set eth0 master br0 up");
        _hosts.Here("address add 10.99.8.1/24 dev br0");
        _hosts.Here("link set br0 up");
        await using var driver = await BondingDriver.StartAsync(_hosts, _folder);
        using var ping = _hosts.Ping("10.99.8.1");
        await Eventually.TrueAsync(() => Received() > 20, "the neighbour reaches this host");

        var started = await driver.ActAsync(ResourceAction.Start, ("ports", "eth0"), ("addresses", "10.99.8.1/24"));
        var sofar = Received();
        await Eventually.TrueAsync(() => Received() > sofar + 20, "the neighbour still reaches this host");

        Assert.Equal(Outcome.Ok, started.Outcome);
        await Subprocess.RunAsync("/bin/kill", "-INT", $"{ping.Id}");
        var report = await ping.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        var counts = Loss().Match(report);
        Assert.True(counts.Success, report);
        // The last one may be on its way when ping is ended.
        Assert.InRange(Number(1) - Number(2), 0, 1);

        int Number(int group) => int.Parse(counts.Groups[group].ValueSpan, CultureInfo.InvariantCulture);
        long Received() => long.Parse(_hosts.Sysfs("br0/statistics/rx_packets"), CultureInfo.InvariantCulture);
    }

    [Fact]
    public async Task Start_PortHasAnAddressThatIsNotDeclared_IsRefusedAndNothingChanges()
    {
        _hosts.Here("address add 10.99.8.1/24 dev eth0");
        await using var driver = await BondingDriver.StartAsync(_hosts, _folder);

        var started = await driver.ActAsync(ResourceAction.Start, ("ports", "eth0"));

        Assert.Equal((Outcome.FailedHere, ResourceState.Unspecified), (started.Outcome, started.State));
        Assert.Contains("eth0 has the address 10.99.8.1/24", started.Reason, StringComparison.Ordinal);
        Assert.DoesNotContain("br0", _hosts.Here("link show"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Start_PortsAddressIsDeclared_MovesAlong()
    {
        _hosts.Here("address add 10.99.8.1/24 dev eth0");
        await using var driver = await BondingDriver.StartAsync(_hosts, _folder);

        var started = await driver.ActAsync(ResourceAction.Start, ("ports", "eth0"), ("addresses", "10.99.8.1/24"));

        Assert.Equal(Outcome.Ok, started.Outcome);
        Assert.Contains("10.99.8.1/24", _hosts.Here("address show dev br0"), StringComparison.Ordinal);
        Assert.DoesNotContain("10.99.8.1/24", _hosts.Here("address show dev eth0"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Cable_PulledAndPluggedIn_AttributeOfTheNodeFollows()
    {
        await using var driver = await BondingDriver.StartAsync(_hosts, _folder);
        await driver.ActAsync(ResourceAction.Start, ("ports", "eth0,eth1"));
        await LinksAsync(driver, "2");

        _hosts.Plug(0, isIn: false);
        await LinksAsync(driver, "1");
        await Eventually.TrueAsync(
            () => driver.Resources["br0"] is { State: ResourceState.Started, Reason: "eth0 has no link" },
            "the reason names the link");
        _hosts.Plug(1, isIn: false);
        await LinksAsync(driver, "0");
        _hosts.Plug(0, isIn: true);
        await LinksAsync(driver, "1");

        var metrics = await driver.MetricsAsync();
        Assert.Contains("microkernel_bonding_bridge_link_up", metrics, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Cables_ThatArePulled_AreAWarningThenCritical_UntilTheyAreBack()
    {
        await using var driver = await BondingDriver.StartAsync(_hosts, _folder);
        await driver.ActAsync(ResourceAction.Start, ("ports", "eth0,eth1"));

        _hosts.Plug(0, isIn: false);
        await ProblemAsync("^warning MK-BOND-DEGRADED br0 has 1 of 2 links: eth0 has no link");
        _hosts.Plug(1, isIn: false);
        await ProblemAsync("^critical MK-BOND-DEGRADED br0 has 0 of 2 links");
        _hosts.Plug(0, isIn: true);
        _hosts.Plug(1, isIn: true);
        await ProblemAsync("^$");

        Task ProblemAsync(string pattern) => Eventually.TrueAsync(
            () => Regex.IsMatch(driver.Attributes.GetValueOrDefault("problem:br0") ?? "", pattern), pattern);
    }

    [Fact]
    public async Task Restart_DriverWasKilled_TellsOfLinksBeforeAnybodyAsks()
    {
        await using (var first = await BondingDriver.StartAsync(_hosts, _folder))
        {
            await first.ActAsync(ResourceAction.Start, ("ports", "eth0,eth1"));
        }

        await using var second = await BondingDriver.StartAsync(_hosts, _folder, generation: 2);

        await LinksAsync(second, "2");
        Assert.Equal(Outcome.Ok, (await second.ActAsync(ResourceAction.Monitor, ("ports", "eth0,eth1"))).Outcome);
    }

    [Theory]
    [InlineData("keep", true)]
    [InlineData("remove", false)]
    public async Task Stop_OnStopDeclared_LeavesOrRemovesTheBridge(string onStop, bool stays)
    {
        await using var driver = await BondingDriver.StartAsync(_hosts, _folder);
        (string, string)[] parameters = [("ports", "eth0"), ("on-stop", onStop)];
        await driver.ActAsync(ResourceAction.Start, parameters);
        await LinksAsync(driver, "1");

        var stopped = await driver.ActAsync(ResourceAction.Stop, parameters);

        Assert.Equal((Outcome.Ok, ResourceState.Stopped), (stopped.Outcome, stopped.State));
        Assert.Equal(Outcome.NotRunning, (await driver.ActAsync(ResourceAction.Monitor, parameters)).Outcome);
        Assert.Equal(stays, _hosts.Here("link show").Contains("br0", StringComparison.Ordinal));
        await LinksAsync(driver, "");
    }

    [Fact]
    public async Task Monitor_SomebodySwitchedItOff_FailsAndAStartMendsIt()
    {
        await using var driver = await BondingDriver.StartAsync(_hosts, _folder);
        await driver.ActAsync(ResourceAction.Start, ("ports", "eth0"));
        _hosts.Here("link set br0 down");

        var seen = await driver.ActAsync(ResourceAction.Monitor, ("ports", "eth0"));

        Assert.Equal((Outcome.Failed, "br0 is switched off"), (seen.Outcome, seen.Reason));
        Assert.Equal(Outcome.Ok, (await driver.ActAsync(ResourceAction.Start, ("ports", "eth0"))).Outcome);
    }

    [Fact]
    public async Task Reload_AddressChanged_OldOneGoesAndForeignOnesStay()
    {
        await using var driver = await BondingDriver.StartAsync(_hosts, _folder);
        await driver.ActAsync(ResourceAction.Start, ("ports", "eth0"), ("addresses", "10.99.8.1/24"));
        _hosts.Here("address add 10.99.8.77/24 dev br0");

        await driver.ActAsync(ResourceAction.Reload, ("ports", "eth0"), ("addresses", "10.99.8.3/24"));

        var addresses = _hosts.Here("-4 address show dev br0");
        Assert.DoesNotContain("10.99.8.1/", addresses, StringComparison.Ordinal);
        Assert.Contains("10.99.8.3/24", addresses, StringComparison.Ordinal);
        Assert.Contains("10.99.8.77/24", addresses, StringComparison.Ordinal);
    }

    private static Task LinksAsync(BondingDriver driver, string count) => Eventually.TrueAsync(
        () => driver.Attributes.GetValueOrDefault("links-br0") == count, $"the attribute links-br0 is \"{count}\"");

    [GeneratedRegex(@"(\d+) packets transmitted, (\d+) received")]
    private static partial Regex Loss();
}
