using Microkernel.Drill.Checks;
using Microkernel.Model;

namespace Microkernel.Drill.Tests;

/// <summary>A Pacemaker on a node. The part <c>cut-over</c> has a real one.</summary>
public sealed class PacemakerTests
{
    [Theory]
    [InlineData(" @pacemakerd@@@@@@", true)]
    [InlineData(" /var/run/crmd", true)]
    [InlineData(" @cmap@@@@@@", false)]
    [InlineData(" /run/pacemakerd/exporter.sock", false)]
    [InlineData("", false)]
    public void Socket_OfItsDaemons_ShowsThatItRuns(string path, bool runs) => Assert.Equal(
        runs, LocalPacemaker.IsAmong([$"0000000000000000: 00000002 00000000 00010000 0001 01 4711{path}"]));

    [Theory]
    [InlineData("none", true)]
    [InlineData("shadow", false)]
    [InlineData("paused", false)]
    [InlineData("adopted", false)]
    [InlineData("taken-over", true)]
    public void Pacemaker_OnANode_IsAFindingExceptDuringACutOver(string step, bool isFound)
    {
        var snapshot = Surveys.Of(
            "a", $"kind: Cluster\nmetadata: {{ name: cluster, annotations: {{ migrate/step: {step} }} }}\nspec: {{}}");
        var views = new Dictionary<string, HostView> { ["a"] = new(new() { Problems = { RivalPacemaker.On("a") } }) };

        Assert.Equal(isFound, HostHealth.Judge(snapshot, views).Any());
    }
}
