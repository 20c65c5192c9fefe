using Microkernel.Consensus.Transport;

namespace Consensus.Tests;

public sealed class PeerIncarnationsTests
{
    private const ulong Member = 1, First = 10, Second = 20;

    private readonly ManualTime _time = new();
    private readonly PeerIncarnations _incarnations;

    public PeerIncarnationsTests()
    {
        _incarnations = new(_time);
        _incarnations.TryOpen(Member, First);
    }

    [Fact]
    public void Core_RestartedWhileItsOldLinkIsCut_WaitsAndIsNotTakenForACopy()
    {
        Assert.False(_incarnations.TryOpen(Member, Second));
        Assert.False(_incarnations.TryOpen(Member, Second));
        Assert.False(_incarnations.IsCopy(Member, Second));

        _time.Advance(TimeSpan.FromSeconds(1));

        Assert.True(_incarnations.TryOpen(Member, Second));
    }

    [Fact]
    public void SecondProcess_WhileTheFirstKeepsSending_IsACopy()
    {
        Assert.False(_incarnations.TryOpen(Member, Second));

        Assert.True(_incarnations.TryHear(Member, First));

        Assert.True(_incarnations.IsCopy(Member, Second));
    }
}
