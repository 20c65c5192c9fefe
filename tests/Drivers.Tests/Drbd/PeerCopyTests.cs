using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Pools;
using Microkernel.Drivers.Drbd.Volumes;

namespace Microkernel.Drivers.Drbd.Tests;

/// <summary>What a host with a new disk learns from the other host.</summary>
public sealed class PeerCopyTests
{
    [Theory]
    [InlineData("500 400 data=64", "32 Primary complete", 32L)]
    [InlineData("500 400 data=64", "", 64L)]
    [InlineData("500 500", "", 128L)]
    [InlineData("", "", null)]
    public void NewCopy_OfAVolumeThatHasYetToGrow_IsNoLargerThanThePeers(string pool, string volume, long? size) =>
        Assert.Equal(size, Peer(pool, volume).SizeOfNewCopy(new("data", "fast", 128)));

    [Theory]
    [InlineData("", "Only the other host of fast has a copy of data.")]
    [InlineData("64 Primary complete", null)]
    public void Volume_ThatOnlyThePeerHas_IsReportedIfItStaysStopped(string volume, string? message)
    {
        var missing = new MissingCopies();
        var (empty, peer) = (PoolContents.Read("0 0", ""), Peer("500 400 data=64", volume));

        Assert.Null(missing.ProblemOf("fast", empty, peer));
        Assert.Equal(message, missing.ProblemOf("fast", empty, peer)?.Message);
    }

    [Theory]
    [InlineData(true, "lost:fast", "disk data logs", true, true)]
    [InlineData(true, "lost:fast", "disk logs", true, false)]
    [InlineData(false, "lost:fast", "disk data", false, false)]
    [InlineData(true, "pool:fast", "500 400 logs=8", true, false)]
    [InlineData(true, "pool:fast", "500 400 data=8", false, false)]
    [InlineData(true, "erases:fast", "true", false, false)]
    public void Copy_IsGoneAndVouchesForTheOther_OnlyIfItsHostSaysSo(
        bool isOnline, string attribute, string value, bool isGone, bool vouches)
    {
        var peer = new PeerCopy([new() { Name = "n1", Online = isOnline, Attributes = { [attribute] = value } }], "n1");
        var volume = new VolumeSpec("data", "fast", 128);

        Assert.Equal((isGone, vouches), (peer.IsGone(volume), peer.VouchesFor(volume)));
    }

    private static PeerCopy Peer(string pool, string volume) =>
        new([new NodeFacts { Name = "n1", Attributes = { ["pool:fast"] = pool, ["volume:data"] = volume } }], "n1");
}
