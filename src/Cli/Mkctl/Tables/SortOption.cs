using System.CommandLine;
using System.Globalization;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Model;

namespace Microkernel.Cli.Tables;

/// <summary>The option that says by which column objects are sorted.</summary>
internal sealed class SortOption
{
    private readonly Option<string?> _column = new("--sort")
    {
        Description = "Sort by a column of the table, such as agent or age, the youngest first. Default: name.",
        HelpName = "COLUMN",
    };

    /// <summary>Adds the option to a command.</summary>
    public void AddTo(Command command) => command.Add(_column);

    /// <summary>Sorts objects; those that are equal stay in their order.</summary>
    /// <exception cref="CommandFailure">A kind among them has no such column.</exception>
    public List<V1.Object> Sort(CommandSession session, List<V1.Object> objects)
    {
        if (session.Value(_column) is not { } column || column.Equals("name", StringComparison.OrdinalIgnoreCase))
        {
            return objects;
        }

        if (column.Equals("age", StringComparison.OrdinalIgnoreCase))
        {
            return [.. objects.OrderByDescending(o => o.Metadata.Created?.ToDateTimeOffset())];
        }

        var values = objects.ConvertAll(o => (Object: o, Text: Value(o, column)));
        return
        [
            .. values.OrderBy(v => Number(v.Text)).ThenBy(v => v.Text, StringComparer.Ordinal).Select(v => v.Object),
        ];
    }

    private static string Value(V1.Object item, string column)
    {
        var headers = ObjectColumns.Headers(item.SpecCase);
        var index = Array.FindIndex(headers, header => header.Equals(column, StringComparison.OrdinalIgnoreCase));
        return index >= 0
            ? ObjectColumns.Values(item)[index]
            : throw CommandFailure.Usage(
                "--sort", column,
                $"name, age or a column of {item.KindName()}: {string.Join(", ", headers).ToLowerInvariant()}");
    }

    // Numbers by their size, behind them texts.
    private static long Number(string text) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number
            : long.MaxValue;
}
