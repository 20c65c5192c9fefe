using Microkernel.V1;

namespace Microkernel.Api.Admitting;

/// <summary>Which impacts are refused. A cause that is not listed needs force. Pure.</summary>
internal static class ImpactRule
{
    public static IEnumerable<Objection> Check(List<Impact> impacts) =>
    [
        .. Sentences(impacts, Decision.Refuse).Select(reason => new Objection(reason, IsRisk: false)),
        .. Sentences(impacts, Decision.NeedsForce).Select(reason => new Objection(reason)),
    ];

    public static IEnumerable<string> Warnings(List<Impact> impacts) => Sentences(impacts, Decision.Warn);

    private static Decision Judge(Impact impact) => impact.Cause switch
    {
        ImpactCause.Requested => Decision.Accept,
        ImpactCause.Pinned => Decision.Warn,
        ImpactCause.Outgrown => Decision.Refuse,
        _ => Decision.NeedsForce,
    };

    private static IEnumerable<string> Sentences(List<Impact> impacts, Decision decision) =>
        from impact in impacts
        where Judge(impact) == decision
        group impact by (impact.Effect, impact.Node, impact.Reason) into alike
        select Sentence(string.Join(", ", alike.Select(one => one.Resource).Order()), alike.First());

    private static string Sentence(string names, Impact impact) => impact.Effect switch
    {
        ImpactEffect.Restarts => $"this change would restart {names}, which runs on {impact.Node}. {impact.Reason}",
        _ when impact.Cause == ImpactCause.Dependent =>
            $"this would also stop {names} on {impact.Node}: {impact.Reason}",
        ImpactEffect.CannotLeave => $"{names} could not be stopped: {impact.Reason}",
        ImpactEffect.LosesPrimary =>
            $"{names} would be demoted on {impact.Node} and could not come back: {impact.Reason}",
        _ => $"{names} would be stopped on {impact.Node} and could not come back: {impact.Reason}",
    };

    private enum Decision
    {
        Accept,
        Warn,
        NeedsForce,
        Refuse,
    }
}
