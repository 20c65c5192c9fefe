using Microkernel.Drivers.Md;
using Microkernel.Drivers.Md.Disks;
using Microkernel.Drivers.Md.Policy;
using Microkernel.Md.V1;
using static Microkernel.Drivers.Tests.Md.Arrays;
using static Microkernel.Md.V1.LegState;

namespace Microkernel.Drivers.Tests.Md;

public sealed class StartPolicyTests
{
    [Theory]
    [InlineData(true, "n1", false)]
    [InlineData(true, "n1 n2", true)]
    [InlineData(false, "n1", true)]
    [InlineData(false, "n2", false)]
    public void Standby_OnWhichLegsFail_HasAnObstacleIfNoCurrentOneIsLeft(bool isWhole, string failing, bool has) =>
        Assert.Equal(
            has, AssemblyCheck.Judge(Record(Current, isWhole ? Current : Behind), failing.Split(' ')) is not null);

    [Fact]
    public void Mirror_OneOfTwoCurrentLegs_StartsAndRecordsTheOtherAsBehind()
    {
        var record = Record(Current, Current);

        Assert.Equal([Behind, Current], States(Decide(2, record, record.Leg(1))));
    }

    [Fact]
    public void Mirror_OnlyTheOldLeg_StaysDownAndNamesTheCommand()
    {
        var record = Record(Current, Behind);

        Assert.Equal(
            "too few current legs: n1 is current and does not answer, n2 has missed writes. It starts by itself when the disk of n1 is back. Only if that is lost for good: mkctl md accept array n2",
            Reason(Decide(2, record, record.Leg(1))));
    }

    [Fact]
    public void Accepted_OldLeg_StartsOnceAndTheOtherIsRebuiltAsAWhole()
    {
        var record = Record(Current, Behind);
        record.Accepted.Add("n2");

        var verdict = Decide(2, record, record.Leg(1));

        Assert.Equal([Empty, Current], States(verdict));
        Assert.Empty(((Verdict.Start)verdict).Record.Accepted);
    }

    [Fact]
    public void Accepted_ButTheCurrentLegIsBack_StartsFromThat()
    {
        var record = Record(Current, Behind);
        record.Accepted.Add("n2");

        Assert.Equal([Current, Behind], States(Decide(2, record, record.Leg(0), record.Leg(1))));
    }

    [Fact]
    public void Raid5_SourceLostDuringRebuild_StaysDownWhateverIsAccepted()
    {
        var record = Record(Current, Current, Empty);
        record.Accepted.Add(["n2", "n3"]);

        Assert.DoesNotContain("accept", Reason(Decide(3, record, record.Leg(1), record.Leg(2))));
    }

    [Fact]
    public void CurrentLeg_ReplacedByAnEmptyDisk_IsNotStartedFromAndNothingIsCreated() =>
        Assert.Contains("n1 has another disk", Reason(Decide(2, Record(Current, Behind), Disk("n1"), Disk("n2"))));

    [Fact]
    public void Disks_SwappedBetweenHosts_AreKnownByTheirSuperblocks()
    {
        var record = Record(Current, Behind);

        var start = (Verdict.Start)Decide(
            2, record, record.Leg(1) with { Node = "n1" }, record.Leg(0) with { Node = "n2" });

        Assert.Equal(["n2"], start.Record.CurrentNodes());
    }

    [Fact]
    public void Creation_WithADiskThatHoldsDataOrIsAway_IsRefused()
    {
        Assert.Contains("n2 holds ext4", Reason(Decide(2, null, Disk("n1"), Disk("n2") with { Content = "ext4" })));
        Assert.Contains("no disk of n2 answers", Reason(Decide(2, null, Disk("n1"))));
    }

    [Fact]
    public void Record_OlderThanALegAsAfterARestore_CountsNoMore()
    {
        var restored = Record(Current, Current);
        var later = restored.WithCurrent([1]);

        Assert.Equal([Empty, Current], States(Decide(2, restored, restored.Leg(0), later.Leg(1))));
        Assert.Contains("no leg of n1 is there to compare", Reason(Decide(2, restored, later.Leg(1))));
    }

    [Fact]
    public void ArrayOfMdadm_StoppedInOrder_IsTakenOverWithItsGeometry()
    {
        var start = (Verdict.Start)Decide(
            3, null, OfMdadm(0, 7, 0, 1, 2), OfMdadm(1, 7, 0, 1, 2), OfMdadm(2, 7, 0, 1, 2));

        Assert.Equal([Current, Current, Current], States(start));
        Assert.Equal(
            (Setup.Adoption, 2048ul, 128u),
            (start.Record.Setup, start.Record.Legs[0].DataOffset, start.Record.ChunkSectors));
    }

    [Fact]
    public void MirrorOfMdadm_WithAnOldLeg_IsTakenOverFromTheNewOne() => Assert.Equal(
        [Empty, Current], States(Decide(2, null, OfMdadm(0, 3, 0, 1), OfMdadm(1, 9, Superblock.Faulty, 1))));

    [Fact]
    public void MirrorOfMdadm_WhoseLegsBothRanAlone_IsRefused() => Assert.Contains(
        "both legs were used without the other",
        Reason(Decide(2, null, OfMdadm(0, 5, 0, Superblock.Faulty), OfMdadm(1, 9, Superblock.Faulty, 1))));

    [Fact]
    public void ArrayOfMdadm_NotStoppedInOrder_IsRefused()
    {
        var dirty = OfMdadm(0, 7, 0, 1);
        dirty = dirty with { Superblock = dirty.Superblock! with { IsClean = false } };

        Assert.Contains("n1 was not stopped in order", Reason(Decide(2, null, dirty, OfMdadm(1, 7, 0, 1))));
    }

    [Theory]
    [InlineData("ext4", Sectors, "its disk holds ext4")]
    [InlineData(null, Sectors / 2, "its disk has 33554432 bytes, and needs 67108864")]
    public void Replacement_WithDataOrTooSmall_IsNotWrittenTo(string? content, ulong sectors, string why)
    {
        var disk = Disk("n2") with { Content = content, Sectors = sectors };

        Assert.Contains(why, ReturnPolicy.Objection(Record(Current, Behind), 1, disk, Spec(2), sectorBytes: 512));
    }

    [Theory]
    [InlineData(4096, 512)]
    [InlineData(512, 4096)]
    public void Replacement_WithAnotherSectorSize_IsNotWrittenTo(int own, int ofArray) => Assert.Equal(
        $"its disk has sectors of {own} bytes, and needs the array's {ofArray}",
        ReturnPolicy.Objection(Record(Current, Behind), 1, Disk("n2") with { SectorBytes = own }, Spec(2), ofArray));

    [Fact]
    public void Creation_WithDifferentSectorSizes_IsRefused() => Assert.Equal(
        "the disk of n2 has sectors of 4096 bytes, expected 512 as on n1",
        Reason(Decide(2, null, Disk("n1"), Disk("n2") with { SectorBytes = 4096 })));

    [Fact]
    public void ReturningLeg_OfAMirror_GetsOnlyWhatItLacksUnlessItIsANewDisk()
    {
        var record = Record(Current, Behind);

        Assert.Equal(CatchingUp, ReturnPolicy.Admit(record, 1, record.Leg(1), Uuid(9)).Legs[1].State);
        Assert.Equal(Empty, ReturnPolicy.Admit(record, 1, Disk("n2"), Uuid(9)).Legs[1].State);
    }

    private static Disk OfMdadm(int number, ulong events, params ushort[] roles) => Disk($"n{number + 1}", new()
    {
        ArrayUuid = Uuid(100),
        LegUuid = Uuid((byte)number),
        Level = roles.Length == 2 ? 1u : 5u,
        LegCount = (uint)roles.Length,
        ChunkSectors = 128,
        LegSectors = Sectors - 2048,
        DataOffset = 2048,
        Number = number,
        Events = events,
        IsClean = true,
        Roles = roles,
    });

    private static IEnumerable<LegState> States(Verdict verdict) =>
        Assert.IsType<Verdict.Start>(verdict).Record.Legs.Select(leg => leg.State);

    private static string Reason(Verdict verdict) => Assert.IsType<Verdict.Refusal>(verdict).Reason;
}
