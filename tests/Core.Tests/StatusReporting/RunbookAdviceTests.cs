using System.Text.RegularExpressions;
using Microkernel.Api.Problems;

namespace Microkernel.Core.Tests.StatusReporting;

/// <summary>An operator who reads both the status and the run-book is told to do one thing.</summary>
public partial class RunbookAdviceTests
{
    [Fact]
    public void Pair_WhoseFencingFailed_GetsTheSameCommandsFromStatusAndRunbook()
    {
        var problem = Wording.TwoNodesUnfenced("a", "NODE", "fencing failed: no answer");
        var runbook = File.ReadAllText(Path.Combine(Repository.Root, "src/Shared/Runbooks/1-cluster.md"))
            .Split($"### {problem.Code}\n")[1].Split("\n- **Fencing failed.**")[1].Split("\n- ")[0];

        Assert.Equal(["mkctl fence NODE", "mkctl fence confirm NODE"], CommandsIn(problem.Remedy));
        Assert.Equal(CommandsIn(problem.Remedy), CommandsIn(runbook));
    }

    private static IEnumerable<string> CommandsIn(string text) => Command().Matches(text).Select(match => match.Value);

    [GeneratedRegex("mkctl [^'`]+")]
    private static partial Regex Command();
}
