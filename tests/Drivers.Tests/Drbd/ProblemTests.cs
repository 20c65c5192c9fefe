using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Configuration;
using Microkernel.Drivers.Drbd.Kernel;

namespace Microkernel.Drivers.Drbd.Tests;

/// <summary>What an operator is told: the wrong advice costs data.</summary>
public sealed class ProblemTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("fencing", "Only if it is verified off and I/O still waits: drbdadm resume-io r0")]
    [InlineData("user", "an operator has suspended it. To continue: drbdadm resume-io r0")]
    public void SuspendedIo_ThatAnOperatorMayResume_HasTheCommand(string cause, string words) =>
        Assert.EndsWith(words, Resource("Connecting", cause).Problem, StringComparison.Ordinal);

    [Fact]
    public void SuspendedIo_ForAPeerThatMayBeHealthy_AdvisesNoFencing() =>
        Assert.DoesNotContain("mkctl fence", Resource("Connecting", "fencing").Problem, StringComparison.Ordinal);

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public void OutdatedCopy_IsOfferedForKeeping_OnlyWhileItsPeerIsAway(bool isPeerOnline, bool isOffered)
    {
        var apart = Resource("Connecting");
        var resource = new DrbdResource("r0", "n1", apart.Spec)
        {
            Nodes = [new() { Name = "n2", Online = isPeerOnline }],
            Last = apart.Last! with
            {
                Role = "Secondary",
                Disks = [new DrbdDisk(0, "Outdated", 1000)],
                Replications = [new(0, 0, "Off", "DUnknown", 0, 1000)],
            },
        };

        Assert.Equal(isOffered, resource.Problem!.Contains("--keep n1", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("Secondary", "DUnknown", null)]
    [InlineData("Primary", "DUnknown", "r0 is promoted on n1")]
    [InlineData("Secondary", "Outdated", "the copy on n1 is the only current one")]
    public void Copy_ThatIsWrittenOrTheLastCurrentOne_IsNotOutdated(string role, string peerDisk, string? objection)
    {
        var resource = Resource("Connecting");
        var state = resource.Last! with { Role = role, Replications = [new(0, 0, "Off", peerDisk, 0, 1000)] };

        Assert.Equal(objection, Outdating.Objection(resource, state));
    }

    [Theory]
    [InlineData(94, 6, null)]
    [InlineData(95, 5, "warning MK-VOLUME-FULL The file system on data is 95 % full.")]
    [InlineData(95, 0, "critical MK-VOLUME-FULL The file system on data is full.")]
    public void FileSystem_ThatFillsUp_IsAProblemBeforeWritesFail(long used, long free, string? words)
    {
        var problem = new Volumes.VolumeUse(used, free).ProblemOf(new("data", "fast", 100));

        Assert.Equal(words, problem is null ? null : ResourceProblem.Attribute("data", problem).Value.Split(" | ")[0]);
    }

    [Theory]
    [InlineData(0, 0, null)]
    [InlineData(1000, 50, null)]
    [InlineData(1000, 49, false)]
    [InlineData(1000, 0, true)]
    public void FileSystem_ThatRunsOutOfInodes_IsAProblemAlthoughItHasSpace(ulong count, ulong free, bool? isCritical)
    {
        var problem = new Volumes.VolumeUse(10, 90, new(count, free)).ProblemOf(new("data", "fast", 100));

        Assert.Equal(isCritical, problem?.IsCritical);
    }

    [Theory]
    [InlineData("quorum", "too few nodes are connected for a quorum. Bring n2 back")]
    [InlineData("no-data", "no disk with current data is reachable. Bring n2 back")]
    [InlineData("user,fencing,quorum", "too few nodes are connected for a quorum")]
    [InlineData("user,no-data,fencing", "no disk with current data is reachable")]
    public void SuspendedIo_ThatResumingWouldHarm_IsNotAnsweredByThat(string causes, string words)
    {
        var problem = Resource("Connecting", causes.Split(',')).Problem;

        Assert.Contains(words, problem, StringComparison.Ordinal);
        Assert.DoesNotContain("resume-io", problem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Connecting", "", "MK-DRBD-DISCONNECTED", false)]
    [InlineData("Connecting", "fencing", "MK-DRBD-SUSPENDED", true)]
    [InlineData("StandAlone", "", "MK-DRBD-STANDALONE", true)]
    public void Disk_ThatDoesNotReplicate_IsAProblemOfTheStatusThatNamesThePeer(
        string connection, string suspended, string code, bool isCritical)
    {
        var problem = Resource(connection, suspended.Split(',', StringSplitOptions.RemoveEmptyEntries)).StatusProblem;

        Assert.Equal((code, isCritical), (problem?.Code, problem?.IsCritical));
        Assert.Contains("n2", problem!.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Disk_ThatIsLost_IsACriticalProblem()
    {
        var resource = Resource("Connected");
        resource.Last = resource.Last! with { Disks = [new DrbdDisk(0, "Diskless", 1000)] };

        Assert.True(resource.StatusProblem is { Code: "MK-DRBD-DISKLESS", IsCritical: true });
    }

    [Fact]
    public void Disk_ThatReplicates_IsNoProblem() => Assert.Null(Resource("Connected").StatusProblem);

    [Fact]
    public void Side_ThatReturnsAlone_SaysWhomItWaitsFor()
    {
        var resource = Resource("Connecting");
        resource.Last = resource.Last! with { Role = "Secondary", Disks = [new DrbdDisk(0, "Consistent", 1000)] };

        Assert.StartsWith("r0: n1 is not promoted until it has met n2", resource.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Disconnect_ByAnOperator_IsNoSplitBrain()
    {
        var resource = Resource("StandAlone");

        Assert.Empty(new SplitBrains(_folder.File("state")).Find("r0", resource.Last!));
        Assert.Contains("n1 does not replicate with n2", resource.Problem, StringComparison.Ordinal);
        Assert.Contains("drbdadm connect r0", resource.Problem, StringComparison.Ordinal);
        Assert.DoesNotContain("resolve", resource.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public async Task SplitBrain_ThatDrbdReports_IsKnownUntilThePeersAgree()
    {
        var splits = new SplitBrains(_folder.File("state"));
        var resource = Resource("StandAlone");
        // As the kernel starts it, through drbdadm.
        await Subprocess.RunAsync("/bin/sh", "-c", splits.HandlerOf("r0", own: "true"));

        resource.SplitFrom = splits.Find("r0", resource.Last!);
        Assert.Contains("split brain: n1 and n2", resource.Problem, StringComparison.Ordinal);
        Assert.Contains("mkctl drbd resolve r0 --keep NODE", resource.Problem, StringComparison.Ordinal);
        Assert.Matches(
            @"^critical MK-DRBD-SPLIT-BRAIN r0 .* n1 and n2 .* \| .*resolve r0",
            ResourceProblem.Attribute("r0", resource.StatusProblem).Value);

        Assert.Empty(splits.Find("r0", Resource("Connected").Last!));
        Assert.Empty(splits.Find("r0", resource.Last!));
    }

    [Theory]
    [InlineData("Connected", "UpToDate", "^$")]
    [InlineData("Connected", "Inconsistent", "^$")]
    [InlineData("Connected", "Diskless", "^MK-DRBD-DISKLESS ")]
    [InlineData("Connecting", "Inconsistent", "^MK-DRBD-DISCONNECTED .* is inconsistent")]
    [InlineData("Connecting", "UpToDate", "^MK-DRBD-DISCONNECTED .* may have missed writes")]
    [InlineData("StandAlone", "Outdated", "^MK-DRBD-STANDALONE .* is outdated")]
    public void Secondary_ThatDoesNotCatchUpByItself_CannotTakeOver(string connection, string disk, string obstacle)
    {
        var resource = Resource(connection);
        resource.Last = resource.Last! with { Role = "Secondary", Disks = [new DrbdDisk(0, disk, 1000)] };

        Assert.Matches(obstacle, ResourceObstacle.Attribute("r0", CopyObstacles.Of(resource)).Value);
    }

    [Fact]
    public void SplitBrain_IsAnObstacleOnlyOnTheSecondary()
    {
        var resource = Resource("StandAlone");
        resource.SplitFrom = resource.Last!.Connections;
        Assert.Null(CopyObstacles.Of(resource));

        resource.Last = resource.Last with { Role = "Secondary" };

        Assert.Equal("MK-DRBD-SPLIT-BRAIN", CopyObstacles.Of(resource)?.Code);
    }

    [Fact]
    public void Secondary_KnownToDiffer_CannotTakeOver()
    {
        var resource = Resource("Connected");
        resource.Last = resource.Last! with { Role = "Secondary" };
        resource.Finding = Verification.Finding.Suspect;

        Assert.Equal("MK-DRBD-MISMATCH", CopyObstacles.Of(resource)?.Code);
    }

    [Theory]
    [InlineData("Connected", "Diskless", false)]
    [InlineData("Connecting", "DUnknown", false)]
    [InlineData("Connected", "UpToDate", true)]
    public void Copy_WhosePeerWasAhead_HasNoScoreUntilItHasMetThatDisk(string link, string peerDisk, bool hasScore)
    {
        var resource = Secondary(link, peerDisk, new() { Name = "n2", Attributes = { ["ahead:r0"] = "true" } });

        Assert.Equal(hasScore, resource.PromotionScore is not null);
        Assert.Equal(!hasScore, $"{resource.Problem}".Contains("--keep n1", StringComparison.Ordinal));
        Assert.DoesNotContain(LaggingPeer.Attributes(resource), change => change.Value == "true");
    }

    [Theory]
    [InlineData("Diskless", false)]
    [InlineData("UpToDate", true)]
    public void Copy_ThatWasOutdated_NeedsNoWordFromTheClusterToWaitForTheOtherDisk(string peerDisk, bool isCurrent)
    {
        var resource = Secondary("Connected", peerDisk, new() { Name = "n2" });

        resource.WasOutdated = true;

        Assert.Equal(isCurrent, resource.PromotionScore is not null);
        Assert.Equal(isCurrent, LaggingPeer.IsSurelyCurrent(resource, resource.Last!));
    }

    [Fact]
    public void Copy_ThatAnAdministratorKeeps_EndsItsPeersClaim()
    {
        var resource = Secondary(
            "Connected", "Diskless", new() { Name = "n2", Attributes = { ["ahead:r0"] = "true" } });

        resource.IsKept = true;

        Assert.NotNull(resource.PromotionScore);
        Assert.Contains(LaggingPeer.Attributes(resource), change => change is { Node: "n2", Value: "" });
    }

    [Theory]
    [InlineData("Outdated", "true")]
    [InlineData("UpToDate", "unchanged")]
    public void Node_ThatLosesItsDisk_StaysAhead(string peerDisk, string attribute)
    {
        var resource = Secondary("Connected", peerDisk, new());
        resource.Last = resource.Last! with { Disks = [new DrbdDisk(0, "Diskless", 1000)] };

        Assert.Equal(attribute, LaggingPeer.Attributes(resource).SingleOrDefault()?.Value ?? "unchanged");
    }

    [Theory]
    [InlineData("promotion:r0", "MK-DRBD-DISCONNECTED")]
    [InlineData("problem:r0", null)]
    public void DisconnectedCopy_TakesOver_OnlyFromAPrimaryThatCannotServe(string attribute, string? obstacle)
    {
        var resource = Secondary(
            "Connecting", "DUnknown", new() { Name = "n2", Online = true, Attributes = { [attribute] = "1" } });

        Assert.Equal(obstacle, CopyObstacles.Of(resource)?.Code);
    }

    private static DrbdResource Secondary(string connection, string peerDisk, Microkernel.Driver.V1.NodeFacts peer)
    {
        var primary = Resource(connection);
        return new DrbdResource("r0", "n1", primary.Spec)
        {
            Nodes = [peer],
            Last = primary.Last! with
            {
                Role = "Secondary",
                Replications = [primary.Last.Replications[0] with { PeerDisk = peerDisk }],
            },
        };
    }

    private static DrbdResource Resource(string connection, params IReadOnlyList<string> suspended)
    {
        var spec = SpecReader.Read(
            new AgentParameters(
                new Dictionary<string, string>
                {
                    ["on.n1.address"] = "10.20.1.1:7789",
                    ["on.n2.address"] = "10.20.1.2:7789",
                    ["volume.0.device"] = "/dev/drbd0",
                    ["volume.0.disk"] = "/dev/vdb",
                },
                new Dictionary<string, string>()),
            "r0", "n1");
        var isConnected = connection == "Connected";
        return new DrbdResource("r0", "n1", spec)
        {
            Last = new DrbdState(
                "Primary", suspended, [new DrbdDisk(0, "UpToDate", 1000)],
                [new DrbdConnection(0, connection, "Unknown")],
                [new DrbdReplication(0, 0, isConnected ? "Established" : "Off", "UpToDate", 0, 1000)]),
        };
    }
}
