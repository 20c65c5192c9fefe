namespace Microkernel.Kernel.Membership;

/// <summary>A node that can vote, as the leader sees it.</summary>
/// <param name="Name">Its name.</param>
internal sealed record VoterCandidate(string Name)
{
    /// <summary>The attribute of a Node that names what it fails together with; "/" separates levels.</summary>
    public const string DomainAttribute = "failure-domain";

    public bool Votes { get; init; }

    public bool Leads { get; init; }

    public bool IsWitness { get; init; }

    /// <summary>Its failure domain, as "room1/rack3"; empty when none is declared.</summary>
    public string Domain { get; init; } = "";

    /// <summary>It is online, has not left, and is not being fenced.</summary>
    public bool IsOnline { get; init; }

    /// <summary>It is to leave or to be removed.</summary>
    public bool IsLeaving { get; init; }

    /// <summary>It has left gracefully.</summary>
    public bool HasLeft { get; init; }

    /// <summary>It answers the leader now; one that does not vote also has nearly all of the log.</summary>
    public bool Answers { get; init; }

    /// <summary>Whether its vote can be counted on for the time to come.</summary>
    public bool Stays => IsOnline && !IsLeaving;
}
