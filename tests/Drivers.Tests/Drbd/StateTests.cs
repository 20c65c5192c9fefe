using Microkernel.Drivers.Drbd.Kernel;

namespace Microkernel.Drivers.Drbd.Tests;

/// <summary>What drbdsetup 9.22 printed on Debian 12 with the kernel's DRBD 8.4.11.</summary>
public sealed class StateTests
{
    [Theory]
    [InlineData("Secondary", "UpToDate", "Connected", 10000)]
    [InlineData("Secondary", "UpToDate", "Connecting", 1000)]
    [InlineData("Primary", "UpToDate", "Connecting", 10000)]
    [InlineData("Secondary", "Consistent", "Connecting", null)]
    [InlineData("Secondary", "Inconsistent", "Connected", null)]
    [InlineData("Secondary", "Outdated", "Connecting", null)]
    [InlineData("Secondary", "Diskless", "Connected", null)]
    [InlineData("Primary", "Diskless", "Connected", 1)]
    public void PromotionScore_FollowsDiskAndConnection(string role, string disk, string connection, int? score) =>
        Assert.Equal(score, Read(role, disk, connection, "Established", "UpToDate").PromotionScore);

    [Fact]
    public void State_OfSynchronization_SaysHowFarItIs()
    {
        var state = Read("Secondary", "UpToDate", "Connected", "SyncSource", "Inconsistent");

        Assert.Equal("Secondary, UpToDate; Connected, SyncSource 75 %", $"{state}");
        Assert.Equal(32758 * 1024, state.Replications[0].OutOfSyncBytes);
    }

    [Fact]
    public void State_OfAnotherName_IsNone() =>
        Assert.Null(EventReader.Read("exists resource name:r01 role:Primary\n", "r0"));

    [Fact]
    public void State_OfComparison_ClaimsNoShare() =>
        Assert.Equal(
            "Secondary, UpToDate; Connected, VerifyS",
            $"{Read("Secondary", "UpToDate", "Connected", "VerifyS", "UpToDate")}");

    private static DrbdState Read(string role, string disk, string connection, string replication, string peerDisk) =>
        EventReader.Read(
            $"""
            exists resource name:r0 role:{role} suspended:no write-ordering:flush
            exists connection name:r0 peer-node-id:0 conn-name:peer connection:{connection} role:Secondary congested:no
            exists device name:r0 volume:0 minor:0 disk:{disk} size:131032 read:448 written:0 al-writes:8
            exists peer-device name:r0 volume:0 replication:{replication} peer-disk:{peerDisk} out-of-sync:32758
            exists -
            """,
            "r0")!;
}
