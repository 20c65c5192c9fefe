using Microkernel.V1;

namespace Microkernel.Model.Verdicts;

/// <summary>Reads the verdicts of a status. Until a core has judged it, they follow from the states.</summary>
public static class StatusVerdicts
{
    /// <summary>Returns the health of the cluster.</summary>
    public static ClusterHealth EffectiveHealth(this GetStatusResponse status) =>
        status.Health ?? HealthSummary.Of(status);

    /// <summary>Returns the verdict on a resource.</summary>
    public static Availability EffectiveAvailability(this ResourceStatus resource) => resource switch
    {
        { Verdict: { } verdict } => verdict.Availability,
        { State: RunState.Started or RunState.Migrating } => Availability.Available,
        { Disabled: true } => Availability.Stopped,
        { State: RunState.Unclean } => Availability.Unknown,
        _ => Availability.Down,
    };

    /// <summary>Tells whether something with this verdict is known to serve its clients.</summary>
    public static bool Serves(this Availability availability) =>
        availability is Availability.Available or Availability.Degraded;

    /// <summary>Returns the verdict as people and metrics name it, as "degraded".</summary>
    public static string Word(this Availability availability) => availability.ToString().ToLowerInvariant();

    /// <summary>Returns the nodes that the answering one expects on a ring, and hears on none.</summary>
    public static IEnumerable<string> SilentPeers(this GetStatusResponse status) =>
        status.Rings.SelectMany(ring => ring.Peers).GroupBy(peer => peer.Node)
            .Where(rings => !rings.Any(peer => peer.Heard)).Select(rings => rings.Key);
}
