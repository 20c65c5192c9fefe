namespace Microkernel.Packaging.Tests.Alerts;

public sealed class AlertRuleTests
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
    public void Alerts_Each_HasATestCase() => Assert.Empty(AlertFiles.Alerts().Except(AlertFiles.Tested()));
}
