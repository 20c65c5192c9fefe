using Microkernel.Node.V1;

namespace Microkernel.Api.Admitting;

/// <summary>A sidecar that finds obstacles to takeovers.</summary>
internal interface IObstacleSource
{
    /// <summary>Its row in the table of obstacles.</summary>
    string Name { get; }

    /// <summary>Looks again, so that a repair counts at once; null if it gives no answer in time.</summary>
    Task<ObstaclesRecord?> FindAsync(CancellationToken ct);
}
