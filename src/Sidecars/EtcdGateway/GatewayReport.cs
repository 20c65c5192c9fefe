using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.EtcdGateway;

/// <summary>All that a gateway reports of itself to the cluster.</summary>
/// <param name="Score">Its promotion score; empty for none.</param>
internal sealed record GatewayReport(string Score)
{
    public const string Always = "INFINITY", Never = "-INFINITY";

    private const string HeldCode = "MK-GATEWAY-HELD";

    public string Detail { get; init; } = "";

    public ResourceObstacle? Obstacle { get; init; }

    public ResourceProblem? Problem { get; init; }

    /// <summary>What a promotion here would lose; empty for nothing.</summary>
    public string Caveat { get; init; } = "";

    public LastLeader? LastLeader { get; init; }

    /// <inheritdoc cref="Patroni.PatroniKeys.LastRestartOf"/>
    public string LastRestart { get; init; } = "";

    /// <summary>The settings that wait for the member's restart; empty for none.</summary>
    public string PendingSettings { get; init; } = "";

    /// <summary>For keys that are not Patroni's, or not yet.</summary>
    public static GatewayReport OfKey(string key, LastLeader? leader, string node) =>
        leader is null ? new(Never) { Obstacle = new("MK-GATEWAY-NO-LEADER", $"no client has taken {key} yet") }
        : new(leader.Name == node ? Always : Never);

    /// <summary>A primary that has outlasted the restore keeps its address.</summary>
    public static GatewayReport OfHeld(string resource, GatewaySettings settings, LastLeader? last, string node)
    {
        var score = settings.LeaderKey is null ? "" : settings.IsPromoted && last?.Name == node ? Always : Never;
        return new(score)
        {
            LastLeader = last,
            Obstacle = score == Never ? new(HeldCode, "it waits for 'mkctl gateway resume'") : null,
            Problem = new(
                HeldCode,
                $"{resource} serves no keys, because they are from before a restore or recovery and may name an old primary.",
                $"Find the member that has the newest data, and run: mkctl gateway resume {resource} --leader NODE")
            { IsCritical = true },
        };
    }

    public AttributeChange[] AttributesOf(string resource) =>
    [
        LastLeaders.Attribute(resource, LastLeader),
        ResourceProblem.Attribute(resource, Problem),
        ResourceObstacle.Attribute(resource, Obstacle),
        new() { Name = $"caveat:{resource}", Value = Caveat },
        new() { Name = $"detail:{resource}", Value = Detail },
        new() { Name = $"promotion:{resource}", Value = Score },
        // This comes first, so that a job that sees the restart's id also sees what is still pending.
        new() { Name = $"restart-pending:{resource}", Value = PendingSettings },
        new() { Name = $"restarted:{resource}", Value = LastRestart },
    ];
}
