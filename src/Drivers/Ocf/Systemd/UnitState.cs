using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>What a unit does, in systemd's words (org.freedesktop.systemd1(5), "Unit Objects").</summary>
/// <param name="Name">Its full name, as it was asked for.</param>
/// <param name="Load">LoadState, as "loaded", "not-found" or "masked".</param>
/// <param name="Active">ActiveState, as "active" or "deactivating".</param>
internal sealed record UnitState(string Name, string Load, string Active)
{
    /// <summary>Its own name, where it was asked for by an alias.</summary>
    public string Id { get; init; } = "";

    /// <summary>Whether a job of the unit waits or is under way.</summary>
    public bool HasJob { get; init; }

    /// <summary>UnitFileState, as "enabled" or "static".</summary>
    public string FileState { get; init; } = "";

    /// <summary>The unit's own text for people.</summary>
    public string Description { get; init; } = "";

    /// <summary>Paths of the drop-ins that systemd has read for it.</summary>
    public IReadOnlyList<string> DropIns { get; init; } = [];

    /// <summary>The units that say PartOf= of it: they stop when it is stopped.</summary>
    public IReadOnlyList<string> Parts { get; init; } = [];

    /// <summary>The units that start when it is started.</summary>
    public IReadOnlyList<string> Wanted { get; init; } = [];

    /// <summary>The units whose start starts it.</summary>
    public IReadOnlyList<string> WantedBy { get; init; } = [];

    /// <summary>SubState, as "listening" or "running".</summary>
    public string Sub { get; init; } = "";

    /// <summary>The timers, sockets and paths that start it.</summary>
    public IReadOnlyList<string> Triggers { get; init; } = [];

    /// <summary>Whether it runs.</summary>
    public bool Runs => Active is "active" or "reloading" or "refreshing";

    /// <summary>Whether it does not run, and no job can change that.</summary>
    public bool IsAtRest => Active is "inactive" or "failed" && !HasJob;

    /// <summary>Whether a generator has made it from another file.</summary>
    public bool IsGenerated => FileState == "generated";

    /// <summary>Whether systemd starts the unit when the host boots, whatever the cluster says.</summary>
    public bool StartsAtBoot => FileState is "enabled" or "enabled-runtime";

    /// <summary>
    /// Says what a monitor found; null while the unit is on its way from one state to another, when neither "runs" nor
    /// "does not run" would be true.
    /// </summary>
    public ResourceResult? Judge() => Active switch
    {
        _ when Runs => new ResourceResult(Outcome.Ok, ResourceState.Started),
        // Its start waits for something else: it may run at any moment.
        "inactive" or "failed" when HasJob => null,
        "inactive" when Load == "not-found" =>
            new ResourceResult(Outcome.FailedHere, ResourceState.Stopped, "systemd has no such unit here"),
        "inactive" => new ResourceResult(Outcome.NotRunning, ResourceState.Stopped),
        "failed" => new ResourceResult(Outcome.NotRunning, ResourceState.Stopped, "it failed, systemd says"),
        _ => null,
    };
}
