using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;
using Microkernel.V1;

namespace Microkernel.Cli.History;

/// <summary>Prints records one a line, each with its full date, so that grep and sort work.</summary>
internal sealed class HistoryLines(CommandSession session)
{
    /// <summary>Gets how many were printed.</summary>
    public int Count { get; private set; }

    /// <summary>Returns a moment as each line begins with it.</summary>
    public static string DateOf(CommandSession session, Timestamp time) =>
        session.Terminal.ToLocal(time).ToString("yyyy-MM-dd HH:mm:ss.fffzzz", CultureInfo.InvariantCulture);

    /// <summary>Prints one record.</summary>
    public void Write(HistoryRecord record)
    {
        Count++;
        switch (session.Format)
        {
            case OutputFormat.Json:
                session.Out.WriteLine(MessageText.JsonLine(record));
                break;
            case OutputFormat.Yaml:
                session.Out.Write("---\n" + MessageText.Yaml(record));
                break;
            case OutputFormat.Name:
                session.Out.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{record.Node}/{record.Sequence}"));
                break;
            default:
                var (word, tone) = HistoryText.WordOf(record);
                session.Out.WriteLine(
                    $"{DateOf(session, record.Time)}  {record.Node,-8}  {session.Style.Paint(word.PadRight(8), tone)}  "
                    + SafeText.Line(HistoryText.Of(record)));
                break;
        }

        session.Out.Flush();
    }
}
