using Microkernel.Drivers.Drbd.Backups;
using Microkernel.Drivers.Drbd.Kernel;
using Microkernel.Drivers.Drbd.Pools;
using Microkernel.Drivers.Drbd.Verification;

namespace Microkernel.Drivers.Drbd.Tests;

public sealed class VolumeBackupPolicyTests
{
    [Theory]
    [InlineData("Primary UpToDate", "Secondary UpToDate", "first")]
    [InlineData("Secondary UpToDate", "Primary UpToDate", "second")]
    [InlineData("Secondary UpToDate", "Secondary UpToDate", "first")]
    [InlineData("Primary Diskless", "Secondary UpToDate", "second")]
    [InlineData("Secondary Inconsistent", "Secondary UpToDate", "second")]
    public void Volume_IsBackedUpByOneHostWithACurrentCopy(string first, string second, string chosen) => Assert.Equal(
        (chosen == "first", chosen == "second"),
        (VolumeBackups.IsOwnTurn(State(first, second), isFirst: true),
            VolumeBackups.IsOwnTurn(State(second, first), isFirst: false)));

    [Fact]
    public void Secondary_ThatHasLostItsPeer_MayLackWrites() => Assert.False(VolumeBackups.IsOwnTurn(
        new("Secondary", [], [new(0, "UpToDate", 1)], [new(0, "Connecting", "Unknown")], []), isFirst: true));

    [Theory]
    [InlineData("None", false, null)]
    [InlineData("Trusted", false, null)]
    [InlineData("Suspect", false, "this host's copy may be damaged")]
    [InlineData("Promoted", false, "this host's copy may be damaged")]
    [InlineData("None", true, "it is being enlarged")]
    public void Copy_InDoubt_DisplacesNoGoodBackup(string finding, bool isGrowing, string? hindrance) => Assert.Equal(
        hindrance,
        VolumeBackups.HindranceOf(
            State("Primary UpToDate", "Secondary UpToDate"), Enum.Parse<Finding>(finding), isGrowing));

    [Theory]
    [InlineData(100_000, 90_000, 20_000)]
    [InlineData(100, 90_000, 1024)]
    [InlineData(100_000, 20, 8)]
    public void Snapshot_LeavesHalfOfTheFreeSpace_AndIsNoVolume(long sizeMiB, long freeMiB, long snapshotMiB)
    {
        var parts = new Dictionary<string, LogicalVolume> { ["a"] = new(sizeMiB, false), ["a.snap"] = new(4, false) };
        var pool = new PoolContents(200_000, freeMiB, parts);

        Assert.Equal((snapshotMiB, $"200000 {freeMiB} a={sizeMiB}"), (pool.SnapshotMiB("a"), $"{pool}"));
    }

    private static DrbdState State(string own, string peer) => new(
        own.Split(' ')[0], [], [new(0, own.Split(' ')[1], 1)], [new(0, "Connected", peer.Split(' ')[0])],
        [new(0, 0, "Established", peer.Split(' ')[1], 0, 1)]);
}
