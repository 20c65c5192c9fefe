using Microkernel.Scheduling.Plans;
using Microkernel.V1;

namespace Microkernel.Replay;

/// <summary>What OCF agents, histories and results call the scheduler's actions.</summary>
internal static class ActionNames
{
    private static readonly (string Name, ActionKind Kind, Operation Failure)[] OfAgents =
    [
        ("monitor", ActionKind.Probe, Operation.Monitor),
        ("start", ActionKind.Start, Operation.Start),
        ("stop", ActionKind.Stop, Operation.Stop),
        ("promote", ActionKind.Promote, Operation.Promote),
        ("demote", ActionKind.Demote, Operation.Demote),
        ("migrate_to", ActionKind.MigrateTo, Operation.MigrateTo),
        ("migrate_from", ActionKind.MigrateFrom, Operation.MigrateFrom),
    ];

    public static string Of(ActionKind kind) =>
        Array.Find(OfAgents, a => a.Kind == kind).Name ?? kind.ToString().ToLowerInvariant();

    /// <summary>Returns the action of a name; null for what changes no state, as "notify".</summary>
    public static ActionKind? KindOf(string name) =>
        Array.Find(OfAgents, a => a.Name == name) is { Name: not null } found ? found.Kind : null;

    /// <summary>Returns what failed; a monitor where the name is none of the others.</summary>
    public static Operation FailureOf(string name) =>
        Array.Find(OfAgents, a => a.Name == name) is { Name: not null } found ? found.Failure : Operation.Monitor;
}
