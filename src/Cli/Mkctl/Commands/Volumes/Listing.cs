using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;
using Microkernel.Driver;

namespace Microkernel.Cli.Commands.Volumes;

/// <summary>Prints rows as a table for people, or as a list of objects with sizes in bytes.</summary>
internal static class Listing
{
    /// <summary>Prints them.</summary>
    /// <param name="session">The command's session.</param>
    /// <param name="fields">Names of the columns; the first one names a resource.</param>
    /// <param name="rows">Each cell is a text, a size in MiB, or null for what is not known.</param>
    public static int Print(CommandSession session, string[] fields, IReadOnlyList<object?[]> rows)
    {
        var table = new TextTable([.. fields.Select(field => field.ToUpperInvariant())]);
        var items = new List<Value>();
        foreach (var row in rows)
        {
            table.Add([.. row.Select(cell => cell is long size ? AgentSize.Format(size) : $"{cell ?? "-"}")]);
            items.Add(Value.ForStruct(new Struct { Fields = { fields.Zip(row.Select(ValueOf)).ToDictionary() } }));
        }

        session.Print(
            new Struct { Fields = { ["items"] = Value.ForList([.. items]) } },
            rows.Select(row => $"Resource/{row[0]}").Distinct(),
            () => table.Write(session.Out, session.Style, session.TableWidth));
        return ExitCodes.Ok;
    }

    private static Value ValueOf(object? cell) => cell switch
    {
        long size => Value.ForNumber(size << 20),
        string text => Value.ForString(text),
        _ => Value.ForNull(),
    };
}
