namespace Simulation.Cluster.Faults;

/// <summary>What only some worlds have: faults that are everywhere hide each other.</summary>
[Flags]
internal enum Hazards
{
    None = 0,

    /// <summary>
    /// The first two hosts and the fence device hang on one power strip, and the two hosts on one outlet of it.
    /// </summary>
    PowerStrip = 1,

    /// <summary>Agents report once what is not so.</summary>
    Lies = 2,

    /// <summary>A replica that is not active misses what the promoted one writes.</summary>
    StaleData = 4,

    /// <summary>Five to seven hosts where there would be four.</summary>
    ManyHosts = 8,

    /// <summary>Some agents take minutes, and some cannot be killed and finish late.</summary>
    SlowAgents = 16,

    /// <summary>Heartbeats, fencing, agents and Files each have a driver, which fails or idles by itself.</summary>
    SeparateDrivers = 32,

    /// <summary>
    /// Each host has a watchdog, as the second level of fencing. Two have an arbiter for that, and their clocks drift.
    /// </summary>
    Watchdog = 64,

    /// <summary>Of three hosts or more the fence device takes the storage and not the power.</summary>
    StorageFencing = 128,

    /// <summary>One resource is moved live.</summary>
    Migration = 256,

    /// <summary>When all other faults are over, one comes that stays.</summary>
    Lasting = 512,

    /// <summary>Nothing breaks: operators work, and daemons are restarted and replaced meanwhile.</summary>
    PlannedWork = 1024,

    /// <summary>
    /// Cores connect by real certificates; weeks pass, a clock is wrong by years, and the authority is changed.
    /// </summary>
    Certificates = 2048,

    /// <summary>
    /// Hosts lose their power more often, and an operator who sees that confirms them off or recovers the last one.
    /// </summary>
    Confirmations = 4096,

    /// <summary>Stops delete their pid file and fail, and the hosts show nothing of the resource "mail".</summary>
    LostPidFiles = 8192,

    /// <summary>Never drawn: the operator asks for all hosts to be fenced at once, the leader among them.</summary>
    AllToBeFenced = 1 << 16,

    /// <summary>Never drawn: a generated configuration, and an administrator who makes every call of the API.</summary>
    Administration = 1 << 17,

    /// <summary>
    /// Only with <see cref="Administration"/>: the leader's planner returns random actions, or throws.
    /// </summary>
    RandomPlanner = 1 << 18,

    /// <summary>Never drawn: slow, unreachable, miswired and powerless BMCs, with default settings.</summary>
    Boards = 1 << 19,

    /// <summary>Only with <see cref="Administration"/>: ordinary work with slips, and the status's advice.</summary>
    Routine = 1 << 20,

    /// <summary>Only with <see cref="Administration"/>: all hosts answer, and one agent keeps failing.</summary>
    BrokenScripts = 1 << 21,

    /// <summary>Only with <see cref="Administration"/>: unforced commands in any order, also during restarts.</summary>
    Carelessness = 1 << 24,
}
