using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Md;
using Microkernel.Drivers.Md.Disks;
using Microkernel.Drivers.Md.Kernel;
using Microkernel.Drivers.Md.Policy;
using static Microkernel.Md.V1.LegState;

namespace Microkernel.Drivers.Tests.Md;

public sealed class ArrayTests
{
    [Theory]
    [InlineData("device", "/dev/sda", "parameters[\"device\"]: got \"/dev/sda\"")]
    [InlineData("level", "6", "expected one of 1, 5")]
    [InlineData("level", "5", "got 2 legs, expected 3 to 16 for level 5")]
    [InlineData("on.n2.leg", "/dev/a", "a disk that is no other node's leg")]
    [InlineData("on.n2.leg", "sdb", "parameters[\"on.n2.leg\"]: got \"sdb\"")]
    public void Parameter_Wrong_IsNamed(string name, string value, string message)
    {
        var given = new Dictionary<string, string>
        {
            ["device"] = "/dev/md0",
            ["level"] = "1",
            ["on.n1.leg"] = "/dev/a",
            ["on.n2.leg"] = "iqn.2026-01.org.example:n2",
            [name] = value,
        };

        Assert.Contains(message, Assert.Throws<AgentArgumentException>(
            () => ArraySpec.Read(new AgentParameters(given, new Dictionary<string, string>()))).Message);
    }

    [Fact]
    public void Report_DuringARebuild_HasProgressAProblemAndTheLegsThatAreNeeded()
    {
        var state = new ArrayState(
            [new("sda", 0, true), new("sdb", 1, false), new("sdc", 2, true)], SyncAction: "recover")
        {
            Progress = new SyncProgress(DoneSectors: 1 << 20, TotalSectors: 4 << 20, KibPerSecond: 6000),
        };

        var told = ArrayReport.Of("data", Arrays.Spec(3), Arrays.Record(Current, Empty, Current), state, "n1", null)
            .Attributes.ToDictionary(one => one.Name, one => one.Value);

        Assert.Equal("25 resync of n2, 5m left", told["progress:data"]);
        Assert.Equal("2 2 n1 n3", told["needs:data"]);
        Assert.StartsWith("warning MK-ARRAY-DEGRADED data has no redundancy until the leg of n2", told["problem:data"]);
    }

    [Fact]
    public void Report_OfAnArrayWhoseLastLegIsLost_IsAFailure() => Assert.Equal(
        ResourceState.Failed,
        ArrayReport.Of(
            "data", Arrays.Spec(2), Arrays.Record(Current, Behind), new([new("sda", 0, true, IsLost: true)]), "n1",
            obstacle: null).State);

    [Theory]
    [InlineData(1, true)]
    [InlineData(null, true)]
    [InlineData(null, false)]
    public void Member_AddedByMdadmOrOnlyHalfway_IsFailedAndNotFilled(int? slot, bool isStray)
    {
        var member = new Member("sdb", slot, InSync: false, IsStray: isStray);

        Assert.Equal(
            new Step.Fail(member), RunPolicy.Next(Arrays.Record(Current, Empty), new([new("sda", 0, true), member])));
    }

    [Theory]
    [InlineData(8192 + 520, false)]
    [InlineData(8192 + 4096, true)]
    public void Log_BeforeAStart_IsEmptiedOnlyIfItsHeaderIsDamaged(int changedAt, bool isKept)
    {
        using var folder = new TestFolder();
        var (leg, record) = (folder.File("leg"), Arrays.Record(Current, Current, Current));
        File.WriteAllBytes(leg, new byte[2 << 20]);
        LegMetadata.Format(leg, record, slot: 0);
        var (empty, changed) = (File.ReadAllBytes(leg), File.ReadAllBytes(leg));
        changed[changedAt] = 7;
        File.WriteAllBytes(leg, changed);

        LegMetadata.RepairLog(leg, record, slot: 0);

        Assert.Equal(isKept ? changed : empty, File.ReadAllBytes(leg));
    }

    [Fact]
    public void Release_OfALeg_ChangesOnlyWhoHasIt()
    {
        using var folder = new TestFolder();
        var (leg, record) = (folder.File("leg"), Arrays.Record(Current, Outdated, Current));
        File.WriteAllBytes(leg, new byte[2 << 20]);
        LegMetadata.Format(leg, record, slot: 2);
        var before = LegMetadata.ReadSuperblock(leg)!;

        Assert.Equal(0, ReleaseCommand.Run([leg], TextWriter.Null, TextWriter.Null));

        var after = LegMetadata.ReadSuperblock(leg)!;
        Assert.Equal((true, false), (before.IsClaimed, after.IsClaimed));
        Assert.Equal(before, after with { Features = before.Features, Roles = before.Roles });
        Assert.Equal([0, Superblock.Faulty, 2], after.Roles.Take(3));
    }

    [Fact]
    public void Release_WithADiskThatIsNoLeg_ChangesNone()
    {
        using var folder = new TestFolder();
        using var error = new StringWriter();
        var (leg, other) = (folder.File("leg"), folder.File("other"));
        Array.ForEach([leg, other], path => File.WriteAllBytes(path, new byte[2 << 20]));
        LegMetadata.Format(leg, Arrays.Record(Current, Current), slot: 0);

        Assert.Equal(1, ReleaseCommand.Run([leg, other], TextWriter.Null, error));

        Assert.Contains("other is no leg", error.ToString());
        Assert.True(LegMetadata.ReadSuperblock(leg)!.IsClaimed);
    }
}
