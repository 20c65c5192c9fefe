namespace Microkernel.Api.Admitting;

/// <summary>What only a host itself can tell. A host that does not answer has no objection.</summary>
internal interface IHostChecks
{
    /// <summary>What the agent's own check says against a resource on a node; empty for nothing.</summary>
    Task<string> ObjectionAsync(string node, string resource, CancellationToken ct);

    /// <summary>What would keep a node from running a guest; empty for nothing, and null without an answer.</summary>
    Task<string?> GuestObstacleAsync(string node, V1.Object guest, CancellationToken ct);

    /// <summary>Whether the command of a patch is still running.</summary>
    Task<bool> RunsCommandAsync(string node, string id, CancellationToken ct);
}
