using Microkernel.Cli.Tests.Cluster;

namespace Microkernel.Cli.Tests.Commands;

public class ExplainTests
{
    [Fact]
    public async Task Field_OfAnEnum_SaysItsValuesInTheManifestsSpelling()
    {
        var run = await CommandRun.StartAsync("explain", "resource.spec.targetRole");

        Assert.StartsWith(
            """
            Resource.spec.targetRole: one of Started, Stopped, Unpromoted, Promoted
            """,
            run.Output, StringComparison.Ordinal);
        Assert.Contains("default Started", run.Output, StringComparison.Ordinal);
        Assert.DoesNotContain('_', run.Output);
    }

    [Theory]
    [InlineData("resource", "spec.operations: a list of items with fields")]
    [InlineData("resource.operations", "spec.operations.timeout: a duration")]
    [InlineData("fence-devices", "spec.agent: a text (required)")]
    public async Task Explain_PathOfFields_ListsWhatIsBelow(string path, string line)
    {
        var run = await CommandRun.StartAsync("explain", path);

        Assert.Equal(ExitCodes.Ok, run.ExitCode);
        Assert.Contains($"\n{line}", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Explain_EveryKind_HasATextForEachField()
    {
        foreach (var kind in Microkernel.Model.Kinds.All)
        {
            var run = await CommandRun.StartAsync("explain", kind.Name, "--recursive", "-o", "json");

            Assert.Equal(ExitCodes.Ok, run.ExitCode);
            Assert.DoesNotContain("\"description\": \"\"", run.Output, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task ProblemCode_EachOfTheManual_IsExplainedInPlainTextWithoutACluster()
    {
        var codes = File.ReadLines(Path.Combine(Repository.Root, "docs/operator-guide/runbooks.md"))
            .Where(line => line.StartsWith("### MK-", StringComparison.Ordinal)).Select(line => line[4..]).ToList();
        Assert.Contains("MK-NODE-OFFLINE", codes);
        foreach (var code in codes)
        {
            var run = await CommandRun.StartAsync("explain", code.ToLowerInvariant());

            Assert.Matches($@"^{code}\n\n\S", run.Output);
            Assert.DoesNotMatch(@"`|\*\*|\]\(|\[!|##|\| ---|<!--", run.Output);
        }
    }

    [Fact]
    public void ProblemCode_ThatAnyPageOfTheGuideNames_HasARunbook()
    {
        var guide = Path.Combine(Repository.Root, "docs/operator-guide");
        var named = Directory.GetFiles(guide, "*.md").SelectMany(page => File.ReadAllText(page).Split('`'))
            .Where(text => text.StartsWith("MK-", StringComparison.Ordinal))
            .Where(text => text.All(sign => sign is '-' or (>= 'A' and <= 'Z')));

        Assert.Empty(named.Select(code => $"### {code}").Except(File.ReadLines($"{guide}/runbooks.md")));
    }

    [Fact]
    public async Task ProblemCode_WithoutItsPrefix_IsExplained() =>
        Assert.Matches("^MK-NODE-OFFLINE\n", (await CommandRun.StartAsync("explain", "NODE-OFFLINE")).Output);

    [Fact]
    public async Task ProblemCode_Misspelt_GetsTheNearestOne()
    {
        var run = await CommandRun.StartAsync("explain", "MK-NODE-OFLINE");

        Assert.Equal(ExitCodes.NotFound, run.ExitCode);
        Assert.Contains("Did you mean MK-NODE-OFFLINE?", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Explain_UnknownField_SuggestsTheNearest()
    {
        var run = await CommandRun.StartAsync("explain", "resource.spec.operatoins");

        Assert.Equal(
            (ExitCodes.NotFound,
                "error: Resource has no field 'operatoins'. Did you mean 'operations'?\nnext: mkctl explain Resource\n"),
            (run.ExitCode, run.Error));
    }
}
