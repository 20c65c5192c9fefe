using System.Text.RegularExpressions;

namespace Microkernel.Packaging.Tests.Alerts;

public sealed partial class AlertRuleTests
{
    [Fact]
    public async Task Rules_CheckedByPromtool_AreValid()
    {
        var (exitCode, output) = await Tool.RunAsync(
            "promtool", "check", "rules", "monitoring/rules/alerts.yml", "monitoring/rules/recording.yml");

        Assert.True(exitCode == 0, output);
    }

    [Fact]
    public async Task Alerts_TestedByPromtool_FireWhenTheyShouldAndNotBefore()
    {
        var (exitCode, output) = await Tool.RunAsync("promtool", ["test", "rules", .. AlertFiles.Tests]);

        Assert.True(exitCode == 0, output);
    }

    [Fact]
    public void Alerts_Each_HasATestCase() =>
        Assert.Empty(AlertFiles.Alerts().Select(alert => alert.Name).Except(AlertFiles.Tested()));

    [Fact]
    public void Alerts_Each_LeadsToTheRunbookOfItsCode()
    {
        var books = AlertFiles.Runbooks();
        Assert.All(AlertFiles.Alerts(), alert =>
        {
            Assert.Contains(alert.Code, books);
            Assert.Equal($"docs/operator-guide/runbooks.md#{alert.Code.ToLowerInvariant()}", alert.Runbook);
        });
    }

    [Fact]
    public void Problems_EachThatAStatusTells_HasARunbook()
    {
        var catalogue = Path.Combine(Repository.Root, "src", "Core", "Api", "Problems", "ProblemKind.cs");
        var codes = ProblemCode().Matches(File.ReadAllText(catalogue)).Select(found => found.Value).ToList();

        Assert.NotEmpty(codes);
        Assert.Empty(codes.Except(AlertFiles.Runbooks()));
    }

    [GeneratedRegex("MK-[A-Z-]+")]
    private static partial Regex ProblemCode();
}
