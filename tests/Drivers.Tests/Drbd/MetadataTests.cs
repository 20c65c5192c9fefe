using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Configuration;

namespace Microkernel.Drivers.Drbd.Tests;

/// <summary>
/// The real drbdadm and drbdmeta on a disk that is a file: they need nothing of the kernel but loop devices.
/// </summary>
public sealed class MetadataTests : IAsyncLifetime
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);
    private readonly TestFolder _folder = new();
    private string _disk = "";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static HostTool Drbdmeta => new("drbdmeta", "drbd-utils", Timeout);

    private DrbdVolume Volume => new(0, "/dev/drbd0", _disk, "internal");

    public async ValueTask InitializeAsync()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess
            && ToolEnvironment.Find("drbdmeta") is not null, "needs root and drbd-utils");
        Assert.SkipWhen(File.Exists("/proc/drbd"), "the kernel has a module of DRBD, and drbdadm asks it");
        using (var file = File.Create(_folder.File("disk")))
        {
            file.SetLength(16 << 20);
        }

        var loop = await new HostTool("losetup", "mount", Timeout)
            .TryRunAsync(Cancel, "--find", "--show", _folder.File("disk"));
        Assert.SkipUnless(loop.ExitCode == 0, $"this host gives no loop device: {loop.Output}");
        _disk = loop.StandardOutput.Trim();
    }

    public async ValueTask DisposeAsync()
    {
        if (_disk.Length > 0)
        {
            await new HostTool("losetup", "mount", Timeout).RunAsync(CancellationToken.None, "--detach", _disk);
        }

        _folder.Dispose();
    }

    [Fact]
    public async Task Metadata_OfEightFour_IsTakenOverWithItsGeneration()
    {
        await Drbdmeta.RunAsync(Cancel, "--force", "0", "v08", _disk, "internal", "create-md");
        await Drbdmeta.RunAsync(
            Cancel, "--force", "0", "v08", _disk, "internal", "set-gi", "A000000000000002:0:0:0:1:1");

        await Metadata().ConvertAsync("r0", Volume, peers: 1, Cancel);

        var converted = await Drbdmeta.RunAsync(Cancel, "0", "v09", _disk, "internal", "dump-md");
        Assert.Contains("current-uuid 0xA000000000000002;", converted, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("1:1", false)]
    [InlineData("1:0", true)]
    public async Task Metadata_OfEightFour_AsksForAFullCopyOnlyIfItIsOutdated(string flags, bool isCopied)
    {
        await Drbdmeta.RunAsync(Cancel, "--force", "0", "v08", _disk, "internal", "create-md");
        await Drbdmeta.RunAsync(Cancel, "--force", "0", "v08", _disk, "internal", "set-gi", $"A002:0:0:0:{flags}");

        await Metadata().ConvertAsync("r0", Volume, peers: 1, Cancel);

        var state = await Drbdmeta.RunAsync(Cancel, "0", "v09", _disk, "internal", "dstate");
        Assert.Equal(isCopied, state.StartsWith("Inconsistent", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(128, true)]
    [InlineData(127, false)]
    public void Bitmap_CountsOnlyUpToTheEndOfTheDisk(int cleanWords, bool isInSync) => Assert.Equal(
        isInSync,
        Drbd.Metadata.IsInSync($$"""
            la-size-sect 65456;
            bm {
                {{cleanWords}} times 0x0000000000000000;
                0xDEAD000000000100; 0x0000000000000000;
            }
            """));

    [Fact]
    public async Task Metadata_OfEightFour_IsRefusedForAThirdCopyBeforeAndAfterItIsConverted()
    {
        await Drbdmeta.RunAsync(Cancel, "--force", "0", "v08", _disk, "internal", "create-md");

        var before = await Assert.ThrowsAsync<ResourceActionException>(() => Metadata()
            .ConvertAsync("r0", Volume, peers: 2, Cancel));
        await Drbdmeta.RunAsync(Cancel, "0", "v08", _disk, "internal", "dump-md");
        await Metadata().ConvertAsync("r0", Volume, peers: 1, Cancel);
        var after = await Assert.ThrowsAsync<ResourceActionException>(() => Metadata()
            .ConvertAsync("r0", Volume, peers: 2, Cancel));

        Assert.All([before, after], refusal => Assert.Contains(
            "has room for 1 peer", refusal.Message, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Metadata_ThatIsMissing_IsMadeOnlyWhereAskedFor()
    {
        await Metadata().ConvertAsync("r0", Volume, peers: 1, Cancel);
        Assert.NotEqual(0, (await Drbdmeta.TryRunAsync(Cancel, "0", "v09", _disk, "internal", "dump-md")).ExitCode);

        await Metadata().CreateAsync("r0", Volume, peersMax: 3, Cancel);
        Assert.Contains(
            "max-peers 3;", await Drbdmeta.RunAsync(Cancel, "0", "v09", _disk, "internal", "dump-md"),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task Disk_WithAFileSystem_GetsNoMetadata()
    {
        (await Subprocess.RunAsync("mke2fs", "-q", "-F", _disk)).Succeeded();

        var refusal = await Assert.ThrowsAsync<ResourceActionException>(() => Metadata()
            .CreateAsync("r0", Volume, null, Cancel));

        Assert.Contains("create-md r0/0", refusal.Message, StringComparison.Ordinal);
    }

    /// <summary>drbdadm with a configuration of the test's own.</summary>
    private Metadata Metadata()
    {
        var spec = SpecReader.Read(
            new AgentParameters(
                new Dictionary<string, string>
                {
                    ["on.n1.address"] = "127.0.0.1:7789",
                    ["on.n2.address"] = "127.0.0.2:7789",
                    ["volume.0.device"] = "/dev/drbd0",
                    ["volume.0.disk"] = _disk,
                },
                new Dictionary<string, string>()),
            "r0", "n1");
        File.WriteAllText(
            _folder.File("drbd.conf"), ConfigurationText.Of(spec, isNine: true, new Dictionary<string, string>()));
        var drbdadm = _folder.Script(
            "drbdadm", $"#!/bin/sh\n__DRBD_NODE__=n1 exec /sbin/drbdadm -c {_folder.File("drbd.conf")} \"$@\"\n");
        return new Metadata(new HostTool(drbdadm, "drbd-utils", Timeout), Drbdmeta);
    }
}
