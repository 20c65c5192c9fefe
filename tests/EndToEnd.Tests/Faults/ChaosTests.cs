using System.Globalization;
using Microkernel.EndToEnd.Chaos;
using Microkernel.EndToEnd.Chaos.Site;
using Microkernel.EndToEnd.Chaos.Soaking;
using Microkernel.EndToEnd.Clusters;

namespace Microkernel.EndToEnd.Tests.Faults;

/// <summary>
/// Three real nodes, broken in every way that docs/laboratory.md lists. <c>CHAOS_MINUTES</c> says for how long,
/// <c>CHAOS_SEED</c> which rounds.
/// </summary>
public sealed class ChaosTests(ITestOutputHelper output) : LabTest
{
    [Fact]
    public async Task Nodes_BrokenInEveryWay_NothingRunsTwiceNothingIsLostAndAllComesBack()
    {
        await RequireLabAsync();
        var options = new ChaosOptions
        {
            Duration = TimeSpan.FromMinutes(Setting("CHAOS_MINUTES", 1)),
            Seed = Setting("CHAOS_SEED", 1),
            // The other tests that run at the same time are load enough.
            Load = Setting("CHAOS_LOAD", 0),
        };
        output.WriteLine($"seed {options.Seed}");

        var results = await Campaign.RunAsync(options, output.WriteLine, Cancellation);

        Assert.All(results, result => Assert.Empty(result.Violations));
    }

    [Fact]
    public async Task Soak_OfOneRound_BreaksNoPromise()
    {
        await RequireLabAsync();
        await using var site = await ChaosSite.StartAsync(Cancellation);

        Assert.Empty(await new Soak(site, output.WriteLine).RunAsync(TimeSpan.Zero, seed: 1, Cancellation));

        site.Lab.KeepDirectory = false;
    }

    private static async Task RequireLabAsync()
    {
        var missing = await LabRequirements.MissingAsync() ?? ClusterPrograms.Missing();
        Assert.SkipWhen(missing is not null, missing ?? "");
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "Disks that fail take root: run 'make chaos' as root.");
    }

    private static int Setting(string name, int fallback) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } value
            ? int.Parse(value, CultureInfo.InvariantCulture)
            : fallback;
}
