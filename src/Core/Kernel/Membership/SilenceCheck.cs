namespace Microkernel.Kernel.Membership;

/// <summary>What came of asking a silent node's core and its observers.</summary>
internal enum SilenceFinding
{
    /// <summary>Its core answers, an observer hears it, or they have not been waited for long enough.</summary>
    MayLive,

    /// <summary>Neither its core nor an observer says anything: they may have failed together.</summary>
    NoAnswer,

    /// <summary>Its core does not answer, and an observer misses it too.</summary>
    Confirmed,
}

/// <summary>
/// The answers about one node that the leader does not hear. Pure. Time is counted in rounds of questions, so a leader
/// that stood still has not waited.
/// </summary>
internal sealed class SilenceCheck
{
    /// <summary>Rounds for which a sign of life counts; together they take <c>heartbeatTimeout</c>.</summary>
    public const int Rounds = 5;

    private readonly Dictionary<string, (bool Hears, long Round)> _observers = [];
    private long _round, _answered;

    public SilenceFinding Finding =>
        _round - _answered < Rounds || _observers.Values.Any(said => said.Hears && _round - said.Round < Rounds)
            ? SilenceFinding.MayLive
            : _observers.Values.Any(said => !said.Hears) ? SilenceFinding.Confirmed : SilenceFinding.NoAnswer;

    public void EndRound() => _round++;

    public void CoreAnswered() => _answered = _round;

    public void ObserverAnswered(string observer, bool hears) => _observers[observer] = (hears, _round);
}
