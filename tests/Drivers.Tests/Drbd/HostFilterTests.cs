using Microkernel.Drivers.Drbd.Pools;

namespace Microkernel.Drivers.Drbd.Tests;

public sealed class HostFilterTests : IDisposable
{
    private const string Rules = "\"r|^/dev/drbd1[0-3]..$|\", \"r|^/dev/mk_|\"";
    private const string Stock = "devices {\n\t# global_filter = [ \"a|.*|\" ]\n}\n";

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Host_WithoutAFilter_GetsOneOnceAndKeepsItsOtherSettings()
    {
        byte[] before = [.. "# caf"u8, 0xe9, (byte)'\n', .. System.Text.Encoding.ASCII.GetBytes(Stock)];
        File.WriteAllBytes(_folder.File("lvm.conf"), before);

        new HostFilter(_folder.Path).Install();
        new HostFilter(_folder.Path).Install();

        Assert.Equal(before, File.ReadAllBytes(_folder.File("lvm.conf"))[..before.Length]);
        Assert.Single(File.ReadAllLines(_folder.File("lvm.conf")), $"\tglobal_filter = [ {Rules} ]");
    }

    [Theory]
    [InlineData("lvm.conf", "global_filter = [ \"r|sda|\",\n\"a|.|\"]", "global_filter = [ @, \"r|sda|\",\n\"a|.|\"]")]
    [InlineData("lvm.conf", "global_filter=\"r|sda|\"", "global_filter=[ @, \"r|sda|\" ]")]
    [InlineData("lvmlocal.conf", "global_filter=[\"r|sda|\"]", "global_filter=[ @,\"r|sda|\"]")]
    public void FilterOfTheSite_StaysInForceAfterOurRules(string file, string before, string after)
    {
        File.WriteAllText(_folder.File("lvm.conf"), Stock);
        File.WriteAllText(_folder.File("lvmlocal.conf"), Stock);
        File.WriteAllText(_folder.File(file), $"devices {{ {before} }}");

        new HostFilter(_folder.Path).Install();

        Assert.Equal(
            $"devices {{ {after.Replace("@", Rules, StringComparison.Ordinal)} }}",
            File.ReadAllText(_folder.File(file)));
        Assert.Single(Directory.GetFiles(_folder.Path), path => File.ReadAllText(path) == Stock);
    }
}
