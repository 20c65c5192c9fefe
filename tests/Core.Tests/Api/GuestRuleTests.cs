using Microkernel.Api.Admitting;
using Microkernel.Api.Planning;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.State;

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

    [Theory]
    [InlineData("web-disk0b", "web-disk0", 0, true)]
    [InlineData("web-disk0", "web-disk0b", 0, true)]
    [InlineData("web-disk0c,web-state-c", "web-disk0c,web-state-b", 0, true)]
    [InlineData("web-disk0b", "web-disk0", 7, false)]
    [InlineData("web-disk0b", "web-disk0b,web-disk0", 0, false)]
    [InlineData("web-disk0", "web-disk1", 0, false)]
    public void Manifest_NeverUndoesARevert_ButAnEditMay(string stored, string wanted, long revision, bool isRefused)
    {
        var refusal = RevertedGuests.AgainstManifest(Guest(wanted, revision), Guest(stored, 7));

        Assert.Equal(isRefused, refusal is not null);

        static V1.Object Guest(string volumes, long revision) => new()
        {
            Metadata = new() { Name = "web", Revision = revision },
            Resource = new() { Agent = "libvirt:domain", Parameters = { ["volumes"] = volumes } },
        };
    }

    [Theory]
    [InlineData("follows", "", false, "standby copy")]
    [InlineData("", "sealed", false, "holds a snapshot")]
    [InlineData("follows", "sealed", true, null)]
    [InlineData("", "", false, null)]
    public void Guest_NeverRunsAsAStandbyCopyOrOnASealedVolume(
        string parameter, string annotation, bool isDisabled, string? words)
    {
        var before = Snapshots.Online("a").Declare("disk", disk =>
        {
            disk.Resource = new() { Agent = "drbd:volume" };
            disk.Metadata.Annotations[annotation] = "a snapshot";
        });
        var after = before.Declare("web", web => web.Resource = new()
        {
            Agent = "libvirt:domain",
            Parameters = { ["volumes"] = "disk", [parameter] = "nas:far/web" },
            TargetRole = isDisabled ? V1.TargetRole.Stopped : default,
        });

        var objection = GuestCopyRule.Check(before, after).SingleOrDefault();

        Assert.Matches(words is null ? "^ $" : $"^False .*{words}", $"{objection?.IsRisk} {objection?.Reason}");
    }

    [Theory]
    [InlineData("disk0", "disk0", false)]
    [InlineData("disk0", "disk0b", null)]
    [InlineData("other", "other", null)]
    public void OtherVolume_OfAGuestThatWasTiedToItsOwn_IsRefusedWithoutATie(
        string tiedBefore, string tiedAfter, bool? isRisk)
    {
        Assert.Equal(
            isRisk, GuestRule.Untied(Guest("disk0"), Guest("disk0b"), Tied(tiedBefore), Tied(tiedAfter))?.IsRisk);

        static V1.Object Guest(string volume) =>
            new() { Metadata = new() { Name = "web" }, Resource = new() { Parameters = { ["volumes"] = volume } } };

        static ClusterSnapshot Tied(string volume) =>
            Snapshots.Online("a").Declare("tie", tie => tie.Order = new() { First = volume, Then = "web" });
    }
}
