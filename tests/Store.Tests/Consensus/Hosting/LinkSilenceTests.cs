using Microkernel.Consensus.Transport.Links;
using static Microkernel.Consensus.Transport.Links.LinkSilence;

namespace Consensus.Tests.Hosting;

public sealed class LinkSilenceTests
{
    private readonly ManualTime _time = new();
    private readonly LinkSilence _silence;

    public LinkSilenceTests() => _silence = new LinkSilence(TimeSpan.FromMilliseconds(250), _time);

    [Fact]
    public void Link_NeverAnswering_IsPingedThenSilentThenDead()
    {
        var verdicts = Enumerable.Range(0, 200).Select(i => (Ms: 50 * i, Verdict: SendAfter(50)))
            .Where(sent => sent.Verdict != Verdict.None);

        Assert.Equal([(100, Verdict.Ping), (250, Verdict.Silent), (5000, Verdict.Dead)], verdicts.ToList());
    }

    [Fact]
    public void OwnStall_OfAnyLength_CostsOnlyAPing()
    {
        SendAfter(0);

        Assert.Equal(Verdict.Ping, SendAfter(60_000));
        Assert.False(_silence.IsSilent);
    }

    [Fact]
    public void SilentLink_HeardAgain_IsGood()
    {
        while (!_silence.IsSilent)
        {
            SendAfter(50);
        }

        _silence.Heard();

        Assert.Equal(Verdict.None, SendAfter(1000));
        Assert.False(_silence.IsSilent);
    }

    private Verdict SendAfter(int milliseconds)
    {
        _time.Advance(TimeSpan.FromMilliseconds(milliseconds));
        return _silence.Sent();
    }
}
