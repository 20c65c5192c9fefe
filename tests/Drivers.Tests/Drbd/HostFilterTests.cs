using Microkernel.Drivers.Drbd.Pools;

namespace Microkernel.Drivers.Drbd.Tests;

public sealed class HostFilterTests : IDisposable
{
    private const string Rule = "\"r|^(/dev/microkernel-guests/|/dev/mk_)|\"";
    private const string Stock = "devices {\n\t# global_filter = [ \"a|.*|\" ]\n}\n";

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Host_WithoutAFilter_GetsOneOnceAndKeepsItsOtherSettings()
    {
        byte[] before = [.. "# caf"u8, 0xe9, (byte)'\n', .. System.Text.Encoding.ASCII.GetBytes(Stock)];
        File.WriteAllBytes(_folder.File("lvm.conf"), before);

        NewFilter().Hide("web", "/dev/drbd1000");
        NewFilter().Hide("web", "/dev/drbd1000");

        Assert.Equal(before, File.ReadAllBytes(_folder.File("lvm.conf"))[..before.Length]);
        Assert.Single(File.ReadAllLines(_folder.File("lvm.conf")), $"\tglobal_filter = [ {Rule} ]");
    }

    [Theory]
    [InlineData("lvm.conf", "global_filter = [ \"r|sda|\",\n\"a|.|\"]", "global_filter = [ @, \"r|sda|\",\n\"a|.|\"]")]
    [InlineData("lvm.conf", "global_filter=\"r|sda|\"", "global_filter=[ @, \"r|sda|\" ]")]
    [InlineData("lvmlocal.conf", "global_filter=[\"r|sda|\"]", "global_filter=[ @,\"r|sda|\"]")]
    public void FilterOfTheSite_StaysInForceAfterOurRule(string file, string before, string after)
    {
        File.WriteAllText(_folder.File("lvm.conf"), Stock);
        File.WriteAllText(_folder.File("lvmlocal.conf"), Stock);
        File.WriteAllText(_folder.File(file), $"devices {{ {before} }}");

        NewFilter().Hide("web", "/dev/drbd1000");

        Assert.Equal(
            $"devices {{ {after.Replace("@", Rule, StringComparison.Ordinal)} }}",
            File.ReadAllText(_folder.File(file)));
        Assert.Single(Directory.GetFiles(_folder.Path), path => File.ReadAllText(path) == Stock);
    }

    [Fact]
    public void Rule_ThatIsCommentedOut_IsAddedAgain()
    {
        File.WriteAllText(_folder.File("lvm.conf"), $"devices {{\n\t# global_filter = [ {Rule} ]\n}}\n");

        NewFilter().Hide("web", "/dev/drbd1000");

        Assert.Contains($"\tglobal_filter = [ {Rule} ]", File.ReadAllLines(_folder.File("lvm.conf")));
    }

    [Fact]
    public void Host_WithADevicesFile_KeepsItsSettings()
    {
        File.WriteAllText(_folder.File("lvm.conf"), Stock);
        Directory.CreateDirectory(_folder.File("devices"));
        File.WriteAllText(_folder.File("devices/system.devices"), "");

        NewFilter().Hide("web", "/dev/drbd1000");

        Assert.Equal(Stock, File.ReadAllText(_folder.File("lvm.conf")));
    }

    [Fact]
    public void Device_IsHiddenOnlyWhileAGuestsVolumeHasIt()
    {
        var filter = NewFilter();
        filter.Hide("web", "/dev/drbd1000");
        filter.Hide("mail", "/dev/drbd1001");

        filter.Release("web");

        Assert.Equal("/dev/drbd1001", Assert.Single(new DirectoryInfo(_folder.File("links")).GetFiles()).LinkTarget);
    }

    private HostFilter NewFilter() => new(_folder.Path, _folder.File("links"));
}
