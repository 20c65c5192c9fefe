using Microkernel.Api.Configuration;
using Microkernel.Consensus;
using Microkernel.Core.Configuration;
using Microkernel.Core.Rejoining;

namespace Microkernel.Core.Tests.Rejoining;

/// <summary>What a core concludes from its settings and its files before it has asked anybody.</summary>
public sealed class RejoinerTests : IDisposable
{
    private const string Founder = "node=a initial-cluster=a=1@h:1", Shared = "boot-token-file=/token";
    private readonly TestFolder _folder = new();

    [Fact]
    public void FirstNode_EmptyDirectory_CreatesAClusterUnlessItHasHadOtherMembers()
    {
        Assert.False(Rejoiner.IsNeeded(Load(Founder)));

        new KnownMembers(Load(Founder)).Follow(
            new RaftStatus { Id = 1, Members = [new(1, "a", ["h:1"]), new(2, "b", ["h:2"])] });

        Assert.True(Rejoiner.IsNeeded(Load(Founder)));
    }

    [Fact]
    public void FirstNode_DirectoryInMemory_CreatesNoCluster()
    {
        var e = Assert.Throws<CoreOptionsException>(
            () => Rejoiner.IsNeeded(Load($"{Founder} data-dir-in-memory=true")));

        Assert.Contains("is in memory", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void OneOfSeveralFounders_DirectoryInMemory_AsksInsteadOfVoting() =>
        Assert.True(Rejoiner.IsNeeded(Load("node=a initial-cluster=a=1@h:1\tb=2@h:2 data-dir-in-memory=true")));

    [Fact]
    public void SharedSettings_NameNoNode_AreCompletedByTheDataDirectory()
    {
        Assert.True(Rejoiner.IsNeeded(Load(Shared)));

        MemberFile.Write(_folder.Path, "b", ["a=1@h:1", "b=302@h:2"], "restored");

        var options = Load(Shared);
        Assert.Equal(
            ("b", 302u, 2u, true, "restored"),
            (options.Node, options.Self.Id, options.Self.Number, options.JoinsExisting, options.ClusterToken));
    }

    [Theory]
    [InlineData("a=1@moved:1", "a=101@moved:1")]
    [InlineData("a=5@h:1", "a=5@h:1")]
    public void OwnSettings_AfterRejoining_GiveTheAddressesAndWinWhenTheyAreOfAnotherNode(string member, string self)
    {
        MemberFile.Write(_folder.Path, "a", ["a=101@h:1", "b=2@h:2"], "");

        Assert.Equal(self, Load($"node=a initial-cluster={member}").Self.ToString());
    }

    [Fact]
    public void BootToken_WithoutCertificatesOfTheCluster_IsRefused() =>
        Assert.Throws<CoreOptionsException>(() => Load($"{Shared} insecure=true"));

    public void Dispose() => _folder.Dispose();

    private CoreOptions Load(string settings)
    {
        var flags = settings.Split(' ').Select(one => one.Split('=', 2)).ToDictionary(one => one[0], one => one[1]);
        flags.TryAdd("data-dir-in-memory", "false");
        (flags["cluster"], flags["data-dir"], flags["pki-dir"]) = ("test", _folder.Path, _folder.Path);
        return CoreOptionsLoader.Load(null, flags, _ => null);
    }
}
