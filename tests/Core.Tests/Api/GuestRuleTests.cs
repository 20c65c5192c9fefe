using Microkernel.Api.Admitting;

namespace Microkernel.Core.Tests.Api;

public sealed class GuestRuleTests
{
    [Theory]
    [InlineData("", "no br9", "", "no br9", false)]
    [InlineData("", "", "", "no br9", true)]
    [InlineData("", "", "no KVM", "no KVM", null)]
    [InlineData("", "no br9", "no KVM", "no KVM", false)]
    [InlineData("no br9", "no KVM", "no br9", "no KVM", true)]
    public void NewObstacle_IsARisk_AndCertainHarmIfItLeavesNoHost(
        string firstBefore, string firstAfter, string secondBefore, string secondAfter, bool? isRisk) => Assert.Equal(
        isRisk,
        GuestRule.Judge("web", [new("a", firstBefore, firstAfter), new("b", secondBefore, secondAfter)])?.IsRisk);
}
