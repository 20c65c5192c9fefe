using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;
using Microkernel.Md.V1;
using Microkernel.Model;

namespace Microkernel.Cli.Commands.Arrays;

/// <summary><c>mkctl md show</c>: which legs of an array are current.</summary>
internal sealed class ArrayShowCommand(CommandEnvironment environment)
    : ArrayCommand("show", "Show which legs of an array are current, also while it is down.", environment)
{
    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
        [("mkctl md show files-array", "'mkctl status' has the progress of a resync.")];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var (resource, record, _) = await ReadAsync(session, cancellation);
        session.Print(record, [$"Resource/{resource.Name()}"], () => Show(session, resource.Name(), record));
        return ExitCodes.Ok;
    }

    private static void Show(CommandSession session, string name, ArrayRecord record)
    {
        if (record.Legs.Count == 0)
        {
            session.Out.WriteLine($"{name} has no record: it has not started yet. See 'mkctl why {name}'.");
            return;
        }

        var mebibytes = record.LegSectors * (ulong)(record.Legs.Count - 1) / 2048;
        session.Out.WriteLine($"{name}: RAID {record.Level}, {mebibytes} MiB, last started on {record.Holder}");
        var table = new TextTable(["LEG", "STATE", "DATA"]);
        foreach (var leg in record.Legs)
        {
            var (state, data) = leg.State switch
            {
                LegState.Current => ("current", "every acknowledged write"),
                LegState.Behind => ("behind", "as when it left; gets only what it lacks"),
                LegState.CatchingUp => ("catching up", "old and new are mixed"),
                LegState.Outdated => ("outdated", "as when it left; is rebuilt as a whole"),
                _ => ("empty", "none until it is rebuilt"),
            };
            table.Add([leg.Node, new Cell(state, leg.State == LegState.Current ? Tone.Good : Tone.Warning), data]);
        }

        table.Write(session.Out, session.Style, session.TableWidth);
        if (record.Accepted.Count > 0)
        {
            session.Out.WriteLine($"Accepted for the next start: {string.Join(", ", record.Accepted)}");
        }
    }
}
