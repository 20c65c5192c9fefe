using Microkernel.Kernel.Membership;

namespace Microkernel.Core.Tests.Membership;

public sealed class SilenceCheckTests
{
    private readonly SilenceCheck _check = new();

    [Fact]
    public void Nobody_Answers_IsWaitedForAllRounds()
    {
        Assert.Equal(SilenceFinding.MayLive, After(SilenceCheck.Rounds - 1));
        Assert.Equal(SilenceFinding.NoAnswer, After(1));
    }

    [Fact]
    public void Core_Answers_OutweighsObserversThatMissIt()
    {
        Assert.Equal(SilenceFinding.MayLive, After(20, () =>
        {
            _check.CoreAnswered();
            _check.ObserverAnswered("a", hears: false);
        }));
        Assert.Equal(SilenceFinding.Confirmed, After(SilenceCheck.Rounds));
    }

    [Fact]
    public void Observer_HeardItAndDies_IsBelievedNoLongerThanACore()
    {
        Assert.Equal(SilenceFinding.MayLive, After(20, () => _check.ObserverAnswered("a", hears: true)));
        Assert.Equal(SilenceFinding.NoAnswer, After(SilenceCheck.Rounds));
    }

    private SilenceFinding After(int rounds, Action? each = null)
    {
        for (var round = 0; round < rounds; round++)
        {
            each?.Invoke();
            _check.EndRound();
        }

        return _check.Finding;
    }
}
