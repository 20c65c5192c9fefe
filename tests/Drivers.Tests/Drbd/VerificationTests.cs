using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Configuration;
using Microkernel.Drivers.Drbd.Kernel;
using Microkernel.Drivers.Drbd.Verification;

namespace Microkernel.Drivers.Drbd.Tests;

/// <summary>Copies that differ.</summary>
public sealed class VerificationTests : IDisposable
{
    private static readonly DrbdState Differing = State("Secondary", outOfSync: 128);

    private readonly TestFolder _folder = new();
    private readonly ManualTime _time = new();
    private int _comparisons;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("Primary", "Established", "Trusted")]
    [InlineData("Secondary", "Established", "Suspect")]
    [InlineData("Secondary", "VerifyT", "Suspect")]
    [InlineData("Primary", "Off", "None")]
    [InlineData("Primary", "Ahead", "None")]
    [InlineData("Secondary", "WFBitMapT", "None")]
    public async Task MarkedBlocks_ThatDrbdWillNotCopy_AreKnownToTheNextDriver(string role, string link, string finding)
    {
        await FollowAsync(Start(), State(role, link, outOfSync: 128));

        Assert.Equal(finding, $"{Start().Finding}");
    }

    [Fact]
    public void Difference_AsDrbd9ReportedIt_IsRecognized()
    {
        var recorded = Path.Combine(Repository.Root, "tests/Drivers.Tests/Drbd/9-verified-differs");

        Assert.True(EventReader.Read(File.ReadAllText($"{recorded}.events2"), "r0")!.CopiesDiffer);
        Assert.True(StatusReader.TryRead(File.ReadAllText($"{recorded}.json"), "r0", out var state));
        Assert.True(state!.CopiesDiffer);
    }

    [Fact]
    public async Task MarkedBlocks_OfADiskThatHasJustGrown_AreNoFinding() => Assert.Equal(
        Finding.None, await FollowAsync(Start(), State("Secondary"), State("Secondary", outOfSync: 1, size: 2048)));

    [Fact]
    public async Task SuspectCopy_WhoseMarksAreGone_IsClearedOnlyByAWholeComparison()
    {
        var verifier = Start();
        var (equal, comparing) = (State("Secondary"), State("Secondary", "VerifyS"));

        Assert.Equal(
            Finding.Suspect,
            await FollowAsync(verifier, Differing, equal, comparing, State("Secondary", "Off"), equal));
        _time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(Finding.None, await FollowAsync(verifier, equal, comparing, equal));
        Assert.Equal(2, _comparisons);
    }

    [Fact]
    public async Task SuspectCopy_ThatTookOver_IsStillReportedWhenTheCopiesAreEqual() => Assert.Equal(
        Finding.Promoted, await FollowAsync(Start(), Differing, State("Primary", "Off"), State("Primary")));

    [Theory]
    [InlineData("Primary", "Established", "Diskless", true)]
    [InlineData("Secondary", "SyncSource", "Inconsistent", true)]
    [InlineData("Secondary", "Established", "Diskless", false)]
    public async Task SuspectCopy_WhenTheTrustedDiskFails_HasTakenOverOnceItIsRead(
        string peerRole, string link, string peerDisk, bool hasTakenOver)
    {
        var alone = State("Secondary") with
        {
            Connections = [new(0, "Connected", peerRole)],
            Replications = [new(0, 0, link, peerDisk, 0, 1024)],
        };

        Assert.Equal(hasTakenOver ? Finding.Promoted : Finding.Suspect, await FollowAsync(Start(), Differing, alone));
    }

    [Theory]
    [InlineData("", "Off", false, false)]
    [InlineData("take-over", "Established", true, false)]
    [InlineData("take-over", "Off", true, false)]
    [InlineData("take-over", "Off", false, true)]
    public void SuspectCopy_HasAScore_OnlyIfThatIsAllowedAndTheOtherHostIsGone(
        string onMismatch, string link, bool isOnline, bool hasScore) => Assert.Equal(
        hasScore, Suspect(State("Secondary", link), isOnline, "on-mismatch", onMismatch).PromotionScore is not null);

    [Theory]
    [InlineData("Secondary", "Off", true, false)]
    [InlineData("Secondary", "Off", false, true)]
    [InlineData("Secondary", "Established", true, true)]
    [InlineData("Primary", "Off", true, true)]
    public void Copy_WhosePeerHasNotSeenItsResyncEnd_DoesNotTakeOverAlone(
        string role, string link, bool isPeerAhead, bool hasScore)
    {
        var source = Suspect(State("Primary") with { Replications = [new(0, 0, "Off", "Inconsistent", 0, 1)] }, true);
        var target = Suspect(State(role, link), isPeerOnline: false);
        target.Finding = Finding.None;
        foreach (var attribute in isPeerAhead ? LaggingPeer.Attributes(source) : [])
        {
            target.Nodes[0].Attributes[attribute.Name] = attribute.Value;
        }

        Assert.Equal(hasScore, target.PromotionScore is not null);
    }

    [Theory]
    [InlineData("fencing", "dont-care", null, true)]
    [InlineData("dual-primary", "true", 30L, true)]
    [InlineData("dual-primary", "true", 90L, false)]
    [InlineData("dual-primary", "false", 30L, false)]
    public void Setting_ThatFailsWhenAHostIsLost_IsReported(string name, string value, long? o2cb, bool isReported) =>
        Assert.Equal(isReported, UnsafeSettings.Of(Suspect(State("Primary"), true, name, value), o2cb) is not null);

    [Theory]
    [InlineData("1", "MK-STORAGE-UNSAFE")]
    [InlineData("0", null)]
    public void Selinux_IsReportedOnlyWhileItEnforces(string mode, string? code)
    {
        using var folder = new TestFolder();
        File.WriteAllText(folder.File("enforce"), mode);
        var resource = Suspect(State("Primary"), true, "fencing", "resource-and-stonith");

        Assert.Equal(code, UnsafeSettings.OfSelinux(resource, folder.File("enforce"))?.Code);
    }

    [Fact]
    public void Drbd9_BesideDrbd84_IsReported()
    {
        var mixed = new DrbdResource("r0", "n1", Suspect(Differing, true).Spec)
        {
            Nodes =
            [
                new() { Name = "n1", Attributes = { ["drbd-version"] = "9" } },
                new() { Name = "n2", Attributes = { ["drbd-version"] = "8.4" } },
            ],
        };

        Assert.Equal("MK-STORAGE-UNSAFE", UnsafeSettings.Of(mixed, null)?.Code);
    }

    [Theory]
    [InlineData("Secondary", "Established", "n2", true)]
    [InlineData("Primary", "Established", "n2", false)]
    [InlineData("Secondary", "Off", "n2", false)]
    [InlineData("Secondary", "Established", "n9", false)]
    public void Repair_Overwrites_OnlyAnUnusedCopyFromACompleteOne(string role, string link, string keep, bool does) =>
        Assert.Equal(does, FindingPolicy.AgainstOverwriting(Suspect(Differing, true), State(role, link), keep) is null);

    [Theory]
    [InlineData("Primary", 2)]
    [InlineData("Secondary", 0)]
    public async Task Schedule_Of30Days_IsKeptByThePrimaryAcrossRestarts(string role, int expected)
    {
        for (var day = 0; day < 70; day++)
        {
            await FollowAsync(Start(), State(role));
            _time.Advance(TimeSpan.FromDays(1));
        }

        Assert.Equal(expected, _comparisons);
    }

    [Fact]
    public void Copy_ThatIsBeingRepaired_KeepsItsSourceInServiceUntilItIsComplete()
    {
        var resource = Suspect(State("Secondary", "SyncTarget") with { Disks = [new(0, "Inconsistent", 1024)] }, true);
        resource.Finding = Finding.None;
        Assert.Equal("1 1 n2", resource.Needs);

        resource.Last = State("Secondary");

        Assert.Empty(resource.Needs);
    }

    [Fact]
    public void SuspectCopy_ThatWaitsForItsPeer_StillReportsTheDifference()
    {
        var resource = Suspect(State("Secondary", "Off") with { Disks = [new(0, "Consistent", 1024)] }, true);

        Assert.Contains("copies of r0 differ", resource.StatusProblem!.Message, StringComparison.Ordinal);
    }

    internal static DrbdState State(string role, string link = "Established", long outOfSync = 0, long size = 1024)
        => new(
        role, [], [new(0, "UpToDate", size)], [new(0, link == "Off" ? "Connecting" : "Connected", "Unknown")],
        [new(0, 0, link, link == "Off" ? "DUnknown" : "UpToDate", outOfSync, size)]);

    private static DrbdResource Suspect(DrbdState state, bool isPeerOnline, string name = "protocol", string value = "")
    {
        var values = new Dictionary<string, string>
        {
            ["on.n1.address"] = "10.20.1.1:7789",
            ["on.n2.address"] = "10.20.1.2:7789",
            ["volume.0.device"] = "/dev/drbd0",
            ["volume.0.disk"] = "/dev/vdb",
            [name] = value,
        };
        return new("r0", "n1", SpecReader.Read(new(values, AgentParameters.None.Values), "r0", "n1"))
        {
            Last = state,
            Finding = Finding.Suspect,
            Nodes = [new NodeFacts { Name = "n2", Online = isPeerOnline }],
        };
    }

    private Verifier Start() => new("r0", new VerificationRecords(_folder.Path), _time);

    private async Task<Finding> FollowAsync(Verifier verifier, params DrbdState[] states)
    {
        foreach (var state in states)
        {
            await verifier.FollowAsync(state, TimeSpan.FromDays(30), () => Task.FromResult(_comparisons++));
        }

        return verifier.Finding;
    }
}
