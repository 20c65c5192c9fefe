using System.Security.Cryptography;
using Microkernel.Backups;
using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Volumes;

namespace Microkernel.Drivers.Libvirt.Tests;

/// <summary>Backups and restores with the real qemu-img.</summary>
public sealed class BackupImageTests : IDisposable
{
    // qemu-img puts the header into the first cluster of 64 KiB, and the first table of data clusters into the fifth.
    private const string LoseHeader = "dd if=/dev/zero of=disk.qcow2 bs=64k count=1 conv=notrunc";
    private const string LoseTable = LoseHeader + " seek=4";

    private readonly TestFolder _folder = new();

    public BackupImageTests()
    {
        File.WriteAllBytes(_folder.File("disk"), RandomNumberGenerator.GetBytes(24 << 20));
        File.WriteAllText(_folder.File("manifest.json"), "{}");
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Image => _folder.File("disk.qcow2");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Copy_ToATargetWithUnwritableSectors_Fails()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root");
        Assert.SkipUnless(File.Exists("/dev/loop-control"), "this host gives no loop device");
        Run("mkdir small target; mount -t tmpfs -o size=12M none small");
        try
        {
            Run("truncate -s 128M small/fs; mkfs.ext4 -q -O ^has_journal small/fs; mount -o loop small/fs target");

            await Assert.ThrowsAsync<ResourceActionException>(() => CopyAsync(_folder.File("target/disk.qcow2")));
        }
        finally
        {
            Run("umount target || true; umount --lazy small");
        }
    }

    [Theory]
    [InlineData("true")]
    [InlineData("truncate -s -4k disk")]
    [InlineData("truncate -s 4k disk; truncate -s 24M disk")]
    [InlineData("truncate -s 0 disk; truncate -s 24M disk")]
    public async Task Backup_ThatIsWhole_IsRestored(string prepare)
    {
        Run($"{prepare}; truncate -r disk restored");
        await CopyAsync(Image);
        await ReadBackAsync();

        var image = await DiskImage.ReadAsync(Image, Cancel);
        await image.CopyToZeroedAsync(_folder.File("restored"), Cancel);

        Run("cmp disk restored");
    }

    [Theory]
    [InlineData(LoseHeader)]
    [InlineData(LoseTable)]
    [InlineData(LoseHeader + " seek=300")]
    public async Task ReadBack_OfADamagedImage_Fails(string damage)
    {
        await CopyAsync(Image);
        Run(damage);

        await Assert.ThrowsAsync<ResourceActionException>(ReadBackAsync);
    }

    [Theory]
    [InlineData(LoseHeader)]
    [InlineData(LoseTable)]
    [InlineData("truncate -s -1000 disk.qcow2")]
    public async Task Restore_OfADamagedImage_IsRefused(string damage)
    {
        await CopyAsync(Image);
        Run(damage);

        await Assert.ThrowsAsync<ResourceActionException>(() => DiskImage.ReadAsync(Image, Cancel));
    }

    [Fact]
    public async Task CompressedBackup_IsPinnedAndRestored_ButNotOnceItsLastClusterIsCut()
    {
        Run("seq 999999 >disk; truncate -s 24M disk restored");
        await CopyAsync(Image, compresses: true);
        await ReadBackAsync();
        await DescribeAsync();

        await (await DiskImage.ReadAsync(Image, Cancel)).CopyToZeroedAsync(_folder.File("restored"), Cancel);

        Assert.True(BackupFiles.IsPinned(_folder.Path, TimeProvider.System.GetUtcNow()));
        Run("cmp disk restored; truncate -s -1000 disk.qcow2");
        await Assert.ThrowsAsync<ResourceActionException>(() => DiskImage.ReadAsync(Image, Cancel));
    }

    [Fact]
    public async Task Restore_OfAnImageWhoseDataHasChanged_IsRefused_UntilThatIsRepaired()
    {
        await CopyAsync(Image);
        await DescribeAsync();
        Run($"cp disk.qcow2 whole; {LoseHeader} seek=300");

        await Assert.ThrowsAsync<ResourceActionException>(PrepareAsync);

        Assert.False(BackupFolder.Find(_folder.Path).Single().Verified);
        await Assert.ThrowsAsync<ResourceActionException>(() => DiskImage.ReadAsync(Image, Cancel));
        Run("cp whole disk.qcow2; rm disk.qcow2.damaged");
        await PrepareAsync();
        Assert.True(BackupFolder.Find(_folder.Path).Single().Verified);

        Task PrepareAsync() => FirstContent.PrepareAsync(new("disk", "fast", 24) { Image = Image }, 24, Cancel);
    }

    [Fact]
    public async Task Image_OutsideOfABackup_MayLeakClusters()
    {
        await CopyAsync(Image);
        Run($"{LoseTable}; rm manifest.json");

        Assert.Equal(24, (await DiskImage.ReadAsync(Image, Cancel)).SizeMiB);
    }

    private Task CopyAsync(string to, bool compresses = false) =>
        BackupImage.CopyAsync(_folder.File("disk"), to, compresses, _folder.File("progress"), Cancel);

    private async Task DescribeAsync() => BackupFolder.Describe(
        _folder.Path, GuestDefinitionTests.Subject("cpus", "1"), default, Consistency.Crash,
        new Dictionary<string, string> { ["disk.qcow2"] = await BackupFiles.HashAsync(Image, Cancel) });

    private Task ReadBackAsync() =>
        BackupImage.ReadBackAsync(_folder.File("disk"), Image, _folder.File("progress"), Cancel);

    private void Run(string script) => Subprocess.Run("sh", "-ec", $"cd {_folder.Path}; {script}").Succeeded();
}
