using Microkernel.Cli.Bootstrap;
using Microkernel.Cli.Doctor;
using Microkernel.Model;
using Microkernel.Security.Bootstrap;

namespace Microkernel.Cli.Tests.Commands;

/// <summary>What <c>mkctl join --force</c> does with the settings that a host had.</summary>
public sealed class JoinSettingsTests : IDisposable
{
    private readonly TestFolder _folder = new();

    private string Settings => _folder.File("microkerneld.yaml");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("# The board's own.\nwatchdog: /dev/watchdog1\n", true)]
    [InlineData("trusted-proxies:\n- 10.0.0.8\n- 10.0.0.9\n", true)]
    [InlineData("listen: '10.0.0.2:7400'\n", true)]
    [InlineData("listen: '10.9.9.2:7400'\n", false)]
    [InlineData("tls-cert: /etc/ssl/vapp2.crt\n", false)]
    public void Join_UnderANewName_KeepsTheSettingsThatStillFit(string setting, bool isKept)
    {
        var text = Join("office", setting);

        Assert.Equal(isKept, text.Contains(setting, StringComparison.Ordinal));
        Assert.DoesNotContain("vapp2", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("[fd00::2]:7400", "", "listen: '[::]:7400'")]
    [InlineData("10.0.0.2:7400,[fd00::2]:7400", "listen: 0.0.0.0:7400", "listen: '[::]:7400'")]
    [InlineData("[fd00::2]:7400", "listen: '[fd00::2]:7400'", "listen: '[fd00::2]:7400'")]
    [InlineData("10.0.0.2:7400", "", null)]
    public void Join_WithAnIPv6Address_ListensThere(string addresses, string former, string? expected)
    {
        File.WriteAllText(Settings, $"cluster: office\n{former}\n");

        new NodeSetup(Settings, new PkiDirectory(PkiDirectory.Default)).WriteConfiguration(
            "office", "n2", ["n1=1@[fd00::1]:7400", $"n2=2@{addresses}"], joins: true, listen: null);

        Assert.Equal(
            expected,
            File.ReadLines(Settings).SingleOrDefault(line => line.StartsWith("listen:", StringComparison.Ordinal)));
    }

    [Fact]
    public void Join_ToAnotherCluster_KeepsNothing() =>
        Assert.DoesNotContain("store:", Join("shop", "store: etcd://10.0.0.7\n"), StringComparison.Ordinal);

    [Theory]
    [InlineData("watchdog: /dev/watchdog1\n", "/dev/watchdog1")]
    [InlineData("watchdog: /dev/watchdog2\n", "/dev/watchdog2")]
    [InlineData("\"watchdog\" :\n  /dev/watchdog2", "/dev/watchdog2")]
    [InlineData("trusted-proxies:\n  - 10.0.0.7\n", "/dev/watchdog1")]
    public void Setting_AppendedByAScript_OverridesTheKeptOneAlsoAtTheNextJoin(string appended, string watchdog)
    {
        Join("office", "watchdog: /dev/watchdog1\ntrusted-proxies:\n- 10.0.0.8\n- 10.0.0.9\n");
        File.AppendAllText(Settings, appended);
        Assert.Equal(watchdog, NodeSettings.Read(Settings).Watchdog);

        Join("office", "");
        Assert.Equal(watchdog, NodeSettings.Read(Settings).Watchdog);
    }

    [Fact]
    public void Setting_WrittenTwiceByHand_IsLeftForTheParserToRefuse()
    {
        File.WriteAllText(Settings, "nice: 1\nnice: 2\n");

        using var text = SettingsFile.Open(Settings);

        Assert.Equal("nice: 1\nnice: 2\n", text.ReadToEnd());
    }

    private string Join(string cluster, string ownSettings)
    {
        var setup = new NodeSetup(Settings, new PkiDirectory(PkiDirectory.Default));
        setup.WriteConfiguration("office", "vapp2", ["vapp2=2@10.0.0.2:7400"], joins: true, listen: null);
        File.AppendAllText(Settings, ownSettings);
        setup.WriteConfiguration(cluster, "east", ["east=3@10.0.0.2:7400"], joins: true, listen: null);
        return File.ReadAllText(Settings);
    }
}
