using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Scheduling.Configuration;

/// <summary>A colocation of two resources, from a constraint or a group.</summary>
/// <param name="Follower">The resource that follows.</param>
/// <param name="Leader">The resource that is followed.</param>
/// <param name="Score">For being together.</param>
/// <param name="Source">Where it is declared, as "group web".</param>
internal sealed record Colocation(DeclaredResource Follower, DeclaredResource Leader, int Score, string Source)
{
    /// <summary>Gets the role that it counts for: started, promoted or unpromoted.</summary>
    public Role FollowerRole { get; init; } = Role.Started;

    public Role LeaderRole { get; init; } = Role.Started;

    /// <summary>Gets the attribute whose value makes nodes one place; empty: each node is a place.</summary>
    public string Attribute { get; init; } = "";

    /// <summary>Gets whether a leader that runs may move for the sake of the follower.</summary>
    public bool Influence { get; init; }

    public bool FollowerIsRole => FollowerRole is Role.Promoted;

    public bool LeaderIsRole => LeaderRole is Role.Promoted;

    public bool IsTogether => Score >= Scores.Infinity;

    public bool IsApart => Score <= Scores.MinusInfinity;
}
