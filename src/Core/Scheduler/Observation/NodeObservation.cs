using System.Collections.ObjectModel;

namespace Microkernel.Scheduling.Observation;

/// <summary>A node and what was seen on it.</summary>
public sealed record NodeObservation
{
    /// <summary>Gets the name.</summary>
    public required string Name { get; init; }

    /// <summary>Gets the member number; lower ones win ties, then the name decides.</summary>
    public uint Id { get; init; }

    /// <summary>Gets its state.</summary>
    public required NodeCondition Condition { get; init; }

    /// <summary>Gets the reason for its state, for people; it may be empty.</summary>
    public string Reason { get; init; } = "";

    /// <summary>Gets whether it is in standby: it runs nothing.</summary>
    public bool Standby { get; init; }

    /// <summary>Gets whether it leaves, or has left, in order: it runs nothing, and with a shutdown lock what ran there
    /// waits for it.</summary>
    public bool Leaving { get; init; }

    /// <summary>Gets whether it is in maintenance: what runs there is not touched, nothing comes to it, and it is not
    /// fenced.</summary>
    public bool Maintenance { get; init; }

    /// <summary>Gets whether it is a witness: it never runs anything.</summary>
    public bool Witness { get; init; }

    /// <summary>Gets the attributes for rules and constraints, as declared or reported by drivers.</summary>
    public IReadOnlyDictionary<string, string> Attributes { get; init; } = new Dictionary<string, string>();

    /// <summary>Gets the capacities that it offers to resources.</summary>
    public IReadOnlyDictionary<string, int> Capacity { get; init; } = new Dictionary<string, int>();

    /// <summary>
    /// Gets whether all fence devices that must unfence it have done so since it booted. Until then nothing starts
    /// there.
    /// </summary>
    public bool Unfenced { get; init; } = true;

    /// <summary>Gets whether a fencing of it is under way.</summary>
    public bool FenceUnderWay { get; init; }

    /// <summary>Gets whether its fencing was requested, which maintenance does not hold back.</summary>
    public bool FenceRequested { get; init; }

    /// <summary>Gets why its fencing is known to fail, if a stop has failed there; otherwise it is empty.</summary>
    public string FencingObstacle { get; init; } = "";

    /// <summary>Gets the instances that start nowhere during its maintenance; true where a role waits too.</summary>
    public IReadOnlyDictionary<string, bool> Reserved { get; init; } = ReadOnlyDictionary<string, bool>.Empty;

    /// <summary>Gets why resources should go elsewhere if they can, by resource; "" stands for all.</summary>
    public IReadOnlyDictionary<string, string> Avoided { get; init; } = ReadOnlyDictionary<string, string>.Empty;

    /// <summary>Gets what was seen of resources there, at most one for each; their order does not matter. A resource
    /// that is left out has not been probed there.</summary>
    public IReadOnlyList<ResourceObservation> Resources { get; init; } = [];

    /// <summary>Returns the key in <see cref="Avoided"/> that counts even while the resource runs there.</summary>
    public static string EvenIfRunning(string resource) => $"running:{resource}";
}

/// <summary>The state of a node.</summary>
public enum NodeCondition
{
    /// <summary>Never heard since the cluster formed. Nothing that might run there starts before it is met or fenced;
    /// without fencing, only what was last seen there waits for it.</summary>
    Unknown,

    /// <summary>Heard, and its core acts.</summary>
    Online,

    /// <summary>Heard, but its core does not act yet: it is probed, and nothing there is started or stopped.</summary>
    Joining,

    /// <summary>Silent and not fenced: it may run anything.</summary>
    Unclean,

    /// <summary>Fenced, or left in order: it surely runs nothing, whatever was seen there before.</summary>
    Offline,
}
