using Microkernel.Api.Services;

namespace Microkernel.Core.Tests.Services;

public sealed class GuestEditsTests
{
    [Theory]
    [InlineData("", "no br9", "", "no br9", true, true)]
    [InlineData("", "", "", "no br9", false, true)]
    [InlineData("", "", "", "no br9", true, false)]
    [InlineData("", "", "no KVM", "no KVM", false, false)]
    [InlineData("", "no br9", "no KVM", "no KVM", true, true)]
    [InlineData("no br9", "no KVM", "no br9", "no KVM", true, false)]
    public void Edit_IsRefusedForANewObstacle_AndEvenWithForceIfItLeavesNoHost(
        string firstBefore, string firstAfter, string secondBefore, string secondAfter, bool force, bool isRefused) =>
        Assert.Equal(
            isRefused,
            GuestEdits.Refusal([("a", firstBefore, firstAfter), ("b", secondBefore, secondAfter)], force) is not null);
}
