using Microkernel.Drill.Checks;
using Microkernel.V1;

namespace Microkernel.Drill.Tests;

public sealed class HostHealthTests
{
    [Fact]
    public void OldLibraries_AreAFindingAboutVersions_WhichDoesNotHoldUpAPatch()
    {
        var view = new HostView(new() { Problems = { new Problem { Code = "MK-OLD-LIBRARIES", About = new() } } });

        var found = HostHealth.Judge(Surveys.Of("a", ""), new Dictionary<string, HostView> { ["a"] = view });

        Assert.Equal(DrillCheck.Version, Assert.Single(found).Check);
    }

    [Fact]
    public void Resource_ThatAHostStartsAtBoot_IsAWarningWithTheRemedyOfTheStatus()
    {
        var snapshot = Surveys.Of("a", "");
        snapshot.Status.Problems.Add(
            new Problem { Code = "MK-STARTS-AT-BOOT", About = new() { Name = "web" }, Remedy = "Disable it." });

        var found = Assert.Single(HostHealth.Judge(snapshot, new Dictionary<string, HostView> { ["a"] = new(new()) }));

        Assert.Equal((DrillWeight.Warning, "web", "Disable it."), (found.Weight, found.About.Name, found.Remedy));
    }
}
