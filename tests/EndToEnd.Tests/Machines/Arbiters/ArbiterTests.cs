using System.Diagnostics;
using System.Globalization;
using Microkernel.EndToEnd.Tests;

namespace Microkernel.EndToEnd.MachineTests.Arbiters;

/// <summary>Two hosts without a third. The number on their shared disk is never written by both.</summary>
[Expects(Harm.Fencing)]
public sealed class ArbiterTests : MachineTest
{
    private static readonly int Cuts = int.Parse(
        Environment.GetEnvironmentVariable("MICROKERNEL_CUTS") ?? "2", CultureInfo.InvariantCulture);

    [Fact(Explicit = true)]
    public Task Server_WhenAHostLosesPowerWithItsBoard_LetsTheOtherServeSoonAfterTheSlowestWatchdog() =>
        CutPowerAsync(ArbiterPlace.Server);

    [Theory(Explicit = true)]
    [InlineData(ArbiterPlace.Disks)]
    [InlineData(ArbiterPlace.Multipath)]
    public Task Disks_WhenAHostLosesPowerWithItsBoard_LetTheOtherServeSoonAfterTheSlowestWatchdog(ArbiterPlace place) =>
        CutPowerAsync(place);

    private static async Task CutPowerAsync(ArbiterPlace place)
    {
        await using var cluster = await StartAsync(place);
        var pair = cluster.Stack;
        await pair.AddDeadBoardsAsync();
        var first = await pair.CountsAsync();
        var other = pair.Beside(first);

        var outage = Stopwatch.StartNew();
        await first.KillAsync(Cancellation);
        await pair.CountsAsync(other);

        TestContext.Current.TestOutputHelper?.WriteLine($"outage: {outage.Elapsed.TotalSeconds:0.0} s");
        Assert.InRange(
            outage.Elapsed, 4 * ArbiterStack.WatchdogTimeout,
            (5 * ArbiterStack.WatchdogTimeout) + TimeSpan.FromSeconds(15));
        AssertOneWriter(pair);
    }

    /// <summary>The core is killed shortly before the reset, so that Linux feeds the device once more.</summary>
    [Theory(Explicit = true)]
    [InlineData("iTCO_wdt", 16)]
    [InlineData("i6300esb", 7)]
    [InlineData("ipmi_watchdog", 7)]
    [InlineData("softdog", 7)]
    public async Task Watchdog_OfAHostWhoseCoreHangsAndDies_ResetsItBeforeTheOtherWrites(string watchdog, int killAfter)
    {
        await using var cluster = await StartAsync(ArbiterPlace.Disks, watchdog);
        var pair = cluster.Stack;
        var first = await pair.CountsAsync();
        await first.RunAsync($"""
            core=$(cat /run/services/microkerneld.pid)
            kill -STOP $core
            setsid sh -c "sleep {killAfter}; kill -KILL $core" >/dev/null 2>&1 &
            """);
        var hung = DateTime.UtcNow;
        await pair.Lab.Links.CutAsync("n1", "n2");

        await pair.CountsAsync(pair.Beside(first));

        var wrote = File.GetLastWriteTimeUtc(Path.Combine(first.Home, "log", "acknowledged")) - hung;
        TestContext.Current.TestOutputHelper?.WriteLine(
            $"{watchdog}: the host wrote until {wrote.TotalSeconds:F1} s, "
            + $"the other from {(DateTime.UtcNow - hung).TotalSeconds:F1} s");
        await EventuallyAsync(() => Task.FromResult(ArbiterStack.Boots(first) == 2), "the host to have been reset");
        AssertOneWriter(pair);
    }

    [Fact(Explicit = true)]
    public async Task Both_LosePower_TheOneWithTheNewestStateStartsByItself()
    {
        await using var cluster = await StartAsync(ArbiterPlace.Disks);
        var pair = cluster.Stack;
        var first = await pair.CountsAsync();
        var other = pair.Beside(first);
        await Task.WhenAll(first.KillAsync(Cancellation), other.KillAsync(Cancellation));
        await EventuallyAsync(async () => !await other.IsOnAsync(Cancellation), "the host to be off");

        await other.TurnOnAsync(Cancellation);
        await pair.CountsAsync(other);

        await other.KillAsync(Cancellation);
        await first.TurnOnAsync(Cancellation);
        await cluster.WaitForAsync(
            first.Name,
            status => status.Problems.Any(problem => problem.Message.Contains(
                $"{other.Name} has continued alone", StringComparison.Ordinal)),
            "that it waits, and why");
        AssertOneWriter(pair);
    }

    [Fact(Explicit = true)]
    public async Task Core_IsStoppedForLongerThanTheWatchdogWaits_NobodyIsResetAndTheServiceCountsOn()
    {
        await using var cluster = await StartAsync(ArbiterPlace.Server);
        var pair = cluster.Stack;
        var serving = await pair.CountsAsync();

        await pair.CoreOf(serving).StopAsync(Cancellation);
        var stopped = Stopwatch.StartNew();
        while (stopped.Elapsed < 2 * ArbiterStack.WatchdogTimeout)
        {
            await pair.CountsAsync(serving);
        }

        await pair.CoreOf(serving).StartAsync(Cancellation);

        await pair.WholeAsync(serving);
        Assert.Equal([1, 1], pair.Hosts.Select(ArbiterStack.Boots));
    }

    [Fact(Explicit = true)]
    public Task Networks_CutAgainAndAgain_OneHostSurvivesByTheServer() => CutAgainAndAgainAsync(ArbiterPlace.Server);

    [Fact(Explicit = true)]
    public Task Networks_CutAgainAndAgain_OneHostSurvivesByTheDisks() => CutAgainAndAgainAsync(ArbiterPlace.Disks);

    /// <summary>In every second cut the serving host loses the gateway too, and with it the service.</summary>
    private static async Task CutAgainAndAgainAsync(ArbiterPlace place)
    {
        await using var cluster = await StartAsync(place);
        var pair = cluster.Stack;
        var preferred = 0;
        for (var cut = 1; cut <= Cuts; cut++)
        {
            var serving = await pair.CountsAsync();
            var boots = pair.Hosts.ToDictionary(host => host, ArbiterStack.Boots);
            if (cut % 2 == 0)
            {
                await pair.Lab.Links.CutAsync(serving.Name, ArbiterStack.Gateway);
            }

            await pair.Lab.Links.CutAsync("n1", "n2");

            await EventuallyAsync(() => Task.FromResult(
                boots.Any(host => ArbiterStack.Boots(host.Key) > host.Value)), "a host to be reset");
            var survivor = Assert.Single(pair.Hosts, host => ArbiterStack.Boots(host) == boots[host]);
            await cluster.WaitForAsync(survivor.Name, status => status.Quorate, "that it continues alone");
            await pair.CountsAsync(survivor);
            await pair.Lab.Links.HealAsync();
            await pair.WholeAsync(survivor);

            Assert.Equal(boots.Values.Sum() + 1, pair.Hosts.Sum(ArbiterStack.Boots));
            AssertOneWriter(pair);
            preferred += survivor == (cut % 2 == 1 ? serving : pair.Beside(serving)) ? 1 : 0;
            TestContext.Current.TestOutputHelper?.WriteLine(
                $"{cut} cuts, {preferred} won by the preferred host, {pair.Numbers.Count} numbers");
        }
    }

    private static Task<TestCluster<ArbiterStack>> StartAsync(ArbiterPlace place, string watchdog = "i6300esb") =>
        TestCluster.StartAsync(ArbiterStack.TopologyWith(watchdog), new ArbiterStack(place));

    private static void AssertOneWriter(ArbiterStack pair)
    {
        Assert.DoesNotContain("foreign", pair.Numbers);
        Assert.Distinct(pair.Numbers);
    }
}
