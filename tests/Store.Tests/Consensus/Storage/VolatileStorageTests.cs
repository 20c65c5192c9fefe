using Microkernel.Consensus.Storage;

namespace Consensus.Tests.Storage;

public sealed class VolatileStorageTests
{
    private static readonly string[] Mounts =
    [
        "26 29 0:22 / /media/changes rw - tmpfs tmpfs rw",
        "29 1 0:23 / / rw shared:1 - overlay overlay rw,lowerdir=/image,upperdir=/media/changes/upper",
        "30 29 8:16 / /srv/iscsi rw - ext4 /dev/sdb rw",
        @"31 29 0:40 / /srv/my\040state rw - tmpfs tmpfs rw",
        @"32 31 0:41 / /srv/my\040state rw - nfs4 filer:/state/n1 rw,hard",
        "33 29 252:0 / /srv/zram rw - ext4 /dev/zram0 rw",
        "34 29 0:42 / /container rw - overlay overlay rw,lowerdir=/l,upperdir=/of/the/host",
    ];

    [Theory]
    [InlineData("/media/changes/data", true)]
    [InlineData("/var/lib/microkernel", true)]
    [InlineData("/srv/iscsi", false)]
    [InlineData("/srv/iscsi-not-mounted", true)]
    [InlineData("/srv/my state/n1", false)]
    [InlineData("/srv/zram/data", true)]
    [InlineData("/container/data", false)]
    public void Holds_DirectoryOfADisklessHost_IsWhatItsMountKeeps(string directory, bool isInMemory) =>
        Assert.Equal(isInMemory, VolatileStorage.Holds(directory, Mounts, path => path == "/media/changes/upper"));

    [Fact]
    public void Holds_LinkIntoSharedMemory_FollowsIt()
    {
        using var folder = new TestFolder();
        File.CreateSymbolicLink(folder.File("link"), "/dev/shm");

        Assert.True(VolatileStorage.Holds(folder.File("link/not/yet/there")));
    }
}
