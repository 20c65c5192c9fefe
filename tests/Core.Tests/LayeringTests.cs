using System.Text.RegularExpressions;

namespace Microkernel.Core.Tests;

public sealed partial class LayeringTests
{
    /// <summary>The core's folders, from the bottom up.</summary>
    private static readonly List<string> Layers =
    [
        "Configuration", "Threading", "State", "Claiming", "Throttling", "HostHealth", "Drivers", "History", "Events",
        "Audit", "Attributes", "Heartbeat", "ProcessGroups", "Resources", "Arbitration", "SelfFencing", "Fencing",
        "Membership", "Transitions", "Admitting", "Security", "Rejoining", "StatusReporting", "Alerts", "Metrics",
        "WebConsole", "Api", "Hosting",
    ];

    [Fact]
    public void Folder_UsesOnlyThoseBelowIt() => Assert.Empty(
        from folder in new DirectoryInfo(Path.Combine(Repository.Root, "src", "Microkernel.Core")).GetDirectories()
        from file in folder.GetFiles("*.cs", SearchOption.AllDirectories)
        from used in Usings().Matches(File.ReadAllText(file.FullName)).Select(match => match.Groups[1].Value)
        where Layers.IndexOf(used) > Layers.IndexOf(folder.Name)
        select $"{folder.Name}/{file.Name} uses {used}");

    [GeneratedRegex(@"using [^;]*Microkernel\.Core\.(\w+)")]
    private static partial Regex Usings();
}
