using Microkernel.Driver;

namespace Microkernel.EtcdGateway.Patroni;

/// <summary>Compares a replica's host with the primary's, by what their keepers report. Pure.</summary>
internal sealed class Takeover(PatroniKeys keys, string replica)
{
    public const string Code = "MK-POSTGRES-HOSTS";

    private const int NamesMax = 8;

    /// <summary>Why it could not serve what the primary does; null if it could.</summary>
    public string? Difference => keys.Leader is null || keys.Leader == replica ? null
        : OnlyHere("lacks") is [_, ..] lacks ? $"its host lacks {List(lacks.Select(need => $"the {need}"))}"
        : OnlyHere("reordered") is [_, ..] databases
            ? $"its host has another collation version than the indexes of {List(databases)} were built with"
        : OnlyHere("unread") is [_, ..] unread ? $"its PostgreSQL cannot read {List(unread)}"
        : null;

    /// <summary>What a planned switchover has to wait for; null for nothing.</summary>
    public string? Delay =>
        MissingSlots.Except(keys.FindingsOf(keys.Leader, "uncopyable_slots")).ToArray() is [_, ..] slots
            ? $"it has no copy of the replication slots {List(slots)} yet"
            : null;

    /// <summary>What its promotion would lose; empty for nothing.</summary>
    public string Losses
    {
        get
        {
            var slots = MissingSlots;
            var tables = keys.FindingsOf(replica, "unlogged");
            string?[] losses =
            [
                slots.Length > 0 ? $"loses the replication slots {List(slots)}, of which it has no copy" : null,
                tables.Length > 0 ? $"empties the unlogged tables {List(tables)}" : null,
            ];
            return keys.Leader is null || keys.Leader == replica ? "" : string.Join(", and ", losses.OfType<string>());
        }
    }

    private string[] MissingSlots =>
        [.. keys.FindingsOf(keys.Leader, "slots").Except(keys.FindingsOf(replica, "slots"))];

    public static string List(IEnumerable<string> names) =>
        string.Join(", ", names.Take(NamesMax)) + (names.Skip(NamesMax).Any() ? " and more" : "");

    public ResourceProblem? ProblemOf(string resource) => Difference is { } difference
        ? new(Code, $"{resource} could not serve on this node: {difference}.", $"Install what {keys.Leader} has.")
        : null;

    private string[] OnlyHere(string kind) =>
        [.. keys.FindingsOf(replica, kind).Except(keys.FindingsOf(keys.Leader, kind))];
}
