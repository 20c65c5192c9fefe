using Microkernel.Drill.Checks;
using Microkernel.Drill.Hosts.Paths;
using Microkernel.V1;

namespace Microkernel.Drill.Tests;

/// <summary>The real agent for Apache, whose validate-all passes without an HTTP client.</summary>
public sealed class AgentToolsTests
{
    [Theory]
    [InlineData("curl", "", true)]
    [InlineData("curl", "wget", false)]
    [InlineData("curl wget", "curl", false)]
    public void Apache_OnAStandby_NeedsOneHttpClient(string onActive, string onStandby, bool fails)
    {
        var apache = new ResourceSpec { Agent = "ocf:heartbeat:apache" };

        var missing = Comparison.MissingTools(With(onActive), With(onStandby));

        Assert.Equal(fails, missing.Any(tool => HostRequirements.NeedsTool(apache, tool)));
    }

    [Fact]
    public void Standby_WithoutTheAgent_LacksNoneOfItsTools() =>
        Assert.Empty(Comparison.MissingTools(With("curl"), new HostFact()));

    private static HostFact With(string programs)
    {
        var tools = AgentTools.Of(
            File.ReadAllText($"{AgentTools.Agents}/heartbeat/apache"), tool => programs.Split(' ').Contains(tool));
        return new HostFact { Traits = { [Traits.Tools] = string.Join(',', tools) } };
    }
}
