using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Volumes;

namespace Microkernel.Drivers.Drbd.Tests;

/// <summary>Disks as other hypervisors store them, with the real qemu-img.</summary>
public sealed class ForeignImageTests : IDisposable
{
    private const string Flat = "qemu-img convert -O vmdk -o subformat=monolithicFlat disk a.vmdk; ";

    private const string Stream = """
        qemu-img convert -O vmdk -o subformat=streamOptimized disk a.vmdk
        echo described >a.ovf; echo "SHA256(a.vmdk)= $(sha256sum <a.vmdk | cut -c-64)" >a.mf

        """;

    private const string Archive = "tar -cf a.ova a.ovf a.mf a.vmdk; ";

    private readonly TestFolder _folder = new();

    public ForeignImageTests() => Run("head -c 3M /dev/urandom >disk; truncate -s 4M disk copy");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(Flat + "sed -i 's/monolithicFlat/vmfs/; s/FLAT\\(.*\\) 0$/VMFS\\1/' a.vmdk", "a.vmdk")]
    [InlineData("qemu-img convert -O vmdk -o subformat=twoGbMaxExtentSparse disk a.vmdk", "a.vmdk")]
    [InlineData(Stream + Archive, "a.ova/a.vmdk")]
    public async Task Disk_IsCopiedExactly_AndItsSourceIsOnlyRead(string script, string path)
    {
        Run($"{script}\nsha256sum a* >before");

        await CopyAsync(path, isRaw: false);

        Run("cmp disk copy; sha256sum --check --quiet before");
    }

    [Fact]
    public async Task RawDisk_WhoseGuestHasWrittenAHeader_IsCopiedAsItIs()
    {
        Run("qemu-img create -f qcow2 head 1M; dd if=head of=disk conv=notrunc");

        await CopyAsync("disk", isRaw: true);

        Run("cmp disk copy");
    }

    [Theory]
    [InlineData(Flat + "truncate -s 1M a-flat.vmdk", "a.vmdk", "cut short")]
    [InlineData(Flat + "mkdir b; mv a-flat.vmdk b; ln -s b/a-flat.vmdk", "a.vmdk", "outside of its directory")]
    [InlineData(Flat + "qemu-img create -f vmdk -F vmdk -b a.vmdk b.vmdk", "b.vmdk", "snapshots")]
    [InlineData("qemu-img convert -O vmdk disk a.vmdk; truncate -s 1M a.vmdk", "a.vmdk", "cut short")]
    [InlineData(Stream + Archive + "truncate -s 1M a.ova", "a.ova/a.vmdk", "cut short")]
    [InlineData(Stream + "echo x | dd of=a.vmdk seek=999 conv=notrunc; " + Archive, "a.ova/a.vmdk", "checksum")]
    [InlineData(Stream + "gzip <a.vmdk >b.vmdk", "b.vmdk", "no VMDK image")]
    [InlineData("qemu-img convert -O qcow2 disk a; truncate -s 1M a; tar -cf a.ova a", "a.ova/a", "cut short")]
    [InlineData(Stream + Archive, "a.ova/b.vmdk", "has no file b.vmdk")]
    public async Task Disk_ThatIsNotWhole_IsRefused(string script, string path, string words)
    {
        Run(script);

        var failure = await Assert.ThrowsAsync<ResourceActionException>(() => CopyAsync(path, isRaw: false));

        Assert.Contains(words, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Description_IsReadFromAnArchive_ButNotWhileVmwareHasTheGuestOpen()
    {
        Run(Stream + Archive + "touch a.vmx; mkdir a.vmx.lck");

        Assert.Equal("described\n", GuestDescription.Read(_folder.File("a.ova")));
        Assert.Throws<ResourceActionException>(() => GuestDescription.Read(_folder.File("a.vmx")));
        Assert.Throws<ResourceActionException>(() => GuestDescription.Read(_folder.File("a.mf")));
    }

    private async Task CopyAsync(string path, bool isRaw)
    {
        var image = await IImage.ReadAsync(_folder.File(path), isRaw, Cancel);
        await image.RequireHashAsync(Cancel);
        await image.CopyToZeroedAsync(_folder.File("copy"), Cancel);
    }

    private void Run(string script) => Subprocess.Run("sh", "-ec", $"cd {_folder.Path}; {script}").Succeeded();
}
