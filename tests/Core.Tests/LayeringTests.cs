using System.Text.RegularExpressions;

namespace Microkernel.Core.Tests;

public sealed class LayeringTests
{
    [Fact]
    public void KernelFolder_UsesOnlyThoseBelowIt() => AssertLayers(
        "Kernel",
        "Configuration", "Threading", "State", "Runtime", "Claiming", "Throttling", "HostHealth", "Drivers",
        "Events", "Attributes", "Heartbeat", "ProcessGroups", "Resources", "Arbitration", "SelfFencing", "Fencing",
        "Membership", "Transitions");

    [Fact]
    public void ApiFolder_UsesOnlyThoseBelowIt() => AssertLayers(
        "Api",
        "Configuration", "Calls", "Applications", "Probes", "History", "Audit", "Planning", "Impacts", "Admitting",
        "Security", "Objects", "Problems", "Verdicts", "StatusReporting", "Waiting", "Members", "Operations",
        "Drills", "Jobs", "Alerts", "Metrics", "WebConsole", "Services");

    private static void AssertLayers(string project, params List<string> fromBottom) => Assert.Empty(
        from folder in new DirectoryInfo(Path.Combine(Repository.Root, "src", "Core", project)).GetDirectories()
        from file in folder.GetFiles("*.cs", SearchOption.AllDirectories)
        from match in Regex.Matches(File.ReadAllText(file.FullName), $@"using [^;]*Microkernel\.{project}\.(\w+)")
        let used = match.Groups[1].Value
        where fromBottom.IndexOf(used) > fromBottom.IndexOf(folder.Name)
        select $"{folder.Name}/{file.Name} uses {used}");
}
