using System.Globalization;
using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>What has been done to a program that did not end in order.</summary>
internal enum ProgramPhase
{
    /// <summary>Nothing: it runs, or has ended while no driver watched.</summary>
    Started,

    /// <summary>Its session was killed.</summary>
    Killed,

    /// <summary>What had left its session was killed as well.</summary>
    Swept,
}

/// <summary>
/// A program of an action, from before it starts until it has ended in order or its last process has gone.
/// </summary>
/// <param name="Resource">What the action is for.</param>
/// <param name="Mark">Unique to this run, and in the environment of its processes.</param>
/// <param name="Action">The action.</param>
/// <param name="Began">Before it was started, in the ticks of <see cref="HostProcess.Now"/>.</param>
/// <param name="Deadline">When the action's time is up, or when the program was killed; in the same ticks.</param>
internal sealed record ProgramRecord(string Resource, string Mark, ResourceAction Action, long Began, long Deadline)
{
    /// <summary>Name of the environment variable that holds the mark.</summary>
    public const string MarkVariable = "MICROKERNEL_RUN";

    public ProgramPhase Phase { get; init; }

    /// <summary>The program itself, which leads its session; null until it has been started.</summary>
    public ProcessKey? Leader { get; init; }

    /// <summary>Descendants that were outside of its session when it was killed: "su -" drops the mark too.</summary>
    public IReadOnlyList<ProcessKey> Detached { get; init; } = [];

    /// <summary>The action as agents and people know it.</summary>
    public string ActionName => Action switch
    {
        ResourceAction.MigrateTo => "migrate_to",
        ResourceAction.MigrateFrom => "migrate_from",
        _ => Action.ToString().ToLowerInvariant(),
    };

    /// <summary>Reads what <see cref="Format"/> wrote; null for anything else. Later versions may add lines.</summary>
    public static ProgramRecord? Parse(string resource, string text)
    {
        if (text.Split('\n')
            is not [var mark, var action, var began, var deadline, var phase, var leader, var detached, ..])
        {
            return null;
        }

        try
        {
            return new ProgramRecord(resource, mark, (ResourceAction)Number(action), Number(began), Number(deadline))
            {
                Phase = (ProgramPhase)Number(phase),
                Leader = Keys(leader) is [var key] ? key : null,
                Detached = Keys(detached),
            };
        }
        catch (Exception e) when (e is FormatException or OverflowException)
        {
            return null;
        }
    }

    /// <summary>Writes all but the resource, a line a field.</summary>
    public string Format() => string.Create(
        CultureInfo.InvariantCulture,
        $"{Mark}\n{(int)Action}\n{Began}\n{Deadline}\n{(int)Phase}\n{Line(Leader is { } key ? [key] : [])}\n{Line(Detached)}\n");

    private static string Line(IEnumerable<ProcessKey> keys) =>
        string.Join(' ', keys.Select(key => $"{key.Id} {key.Start}"));

    private static ProcessKey[] Keys(string line) =>
    [
        .. line.Split(' ', StringSplitOptions.RemoveEmptyEntries).Chunk(2)
            .Select(pair => new ProcessKey((int)Number(pair[0]), Number(pair[^1]))),
    ];

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);
}
