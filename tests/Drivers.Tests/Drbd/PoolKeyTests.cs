using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Pools;
using Microkernel.Drivers.Drbd.Volumes;

namespace Microkernel.Drivers.Drbd.Tests;

public sealed class PoolKeyTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Hosts_ThatKnowEachOthersKeys_DeriveOneSecretThatNoThirdCan()
    {
        var (first, second) = (Facts("n1"), Facts("n2"));
        Facts("stranger");

        var secret = KeyOn("n1").SecretOf("data", second);

        Assert.Matches("^[0-9a-f]{48}$", secret);
        Assert.Equal(secret, KeyOn("n2").SecretOf("data", first));
        Assert.NotEqual(secret, KeyOn("stranger").SecretOf("data", second));
        Assert.NotEqual(secret, KeyOn("n1").SecretOf("other", second));
    }

    [Fact]
    public void Key_IsForRootAlone_AndOutlastsTheDriver()
    {
        Assert.Equal(Facts("n1"), Facts("n1"));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(_folder.File("n1/fast.key")));
    }

    [Theory]
    [InlineData("")]
    [InlineData("-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n")]
    public void Key_IsDamaged_FailsNoOperationAndIsReplaced(string damaged)
    {
        var (earlier, peer) = (Facts("n1"), Facts("n2"));
        File.WriteAllText(_folder.File("n1/fast.key"), damaged);

        Assert.Equal("data", KeyOn("n1").SecretOf("data", peer));

        var own = Facts("n1");
        Assert.NotEqual(earlier, own);
        Assert.Equal(KeyOn("n2").SecretOf("data", own), KeyOn("n1").SecretOf("data", peer));
    }

    [Theory]
    [InlineData("not base 64")]
    [InlineData("AAAA")]
    public void KeyOfThePeer_IsDamaged_FailsNoOperation(string damaged)
    {
        Facts("n1");
        var peer = Facts("n2");
        peer.Attributes["key:fast"] = damaged;

        Assert.Equal("data", KeyOn("n1").SecretOf("data", peer));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("pool:fast", true)]
    [InlineData("pool:fast key:fast", true)]
    [InlineData("key:fast", false)]
    [InlineData("pool:fast key:fast authenticates:fast", false)]
    public void Secret_IsTheNameOfTheVolume_OnlyForAPeerWithAnEarlierDriver(string reported, bool isName)
    {
        Facts("n1");
        var peer = Facts("n2");
        peer.Attributes["pool:fast"] = "508 440";
        peer.Attributes.Keys.Except(reported.Split(' ')).ToList().ForEach(name => peer.Attributes.Remove(name));

        Assert.Equal(isName, KeyOn("n1").SecretOf("data", peer) == "data");
    }

    /// <summary>Each monitor has the own secret, the peer's, and a dash if DRBD stands alone.</summary>
    [Theory]
    [InlineData("aa ba bb bb", ". set . .")]
    [InlineData("aa ba- ba- bb- bb", ". connect connect connect .")]
    [InlineData("aa bb bb- bb", ". set connect .")]
    [InlineData("aa- ba- bb- bb-", ". set . .")]
    [InlineData("aa bb bb bb-", ". set . .")]
    public async Task Connection_IsTriedAgain_OnlyIfItEndedWhileTheSecretsDiffered(string monitors, string expected)
    {
        var (own, other) = (new VolumeSecret("data"), new VolumeSecret("data"));
        own.Start("a");
        List<string> done = [];

        foreach (var monitor in monitors.Split(' '))
        {
            other.Start(monitor[1..2]);
            var peer = new NodeFacts { Attributes = { [other.Attribute.Name] = other.Attribute.Value } };
            done.Add(".");
            await own.FollowAsync(
                monitor[..1], peer, isAlone: monitor.EndsWith('-'),
                connects => Task.FromResult(done[^1] = connects ? "connect" : "set"));
        }

        Assert.Equal(expected, string.Join(' ', done));
    }

    private PoolKey KeyOn(string node) => new(_folder.File(node), "fast");

    private NodeFacts Facts(string node) => new()
    {
        Name = node,
        Attributes = { KeyOn(node).Attributes().ToDictionary(one => one.Name, one => one.Value) },
    };
}
