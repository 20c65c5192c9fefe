using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.Output;

namespace Microkernel.Cli.StatusView;

/// <summary>Where the sections of the status are written.</summary>
/// <param name="output">Where to.</param>
/// <param name="style">How to colour.</param>
/// <param name="textWidth">Columns that running text takes.</param>
/// <param name="tableWidth">Columns that tables take; null for as many as needed.</param>
/// <param name="toLocal">Puts a moment into the reader's time.</param>
internal sealed class StatusPage(
    TextWriter output, TerminalStyle style, int textWidth, int? tableWidth, Func<Timestamp, DateTimeOffset> toLocal)
{
    private const int SectionIndent = 2;

    /// <summary>Returns the time of day of a moment, as the reader's clock shows it.</summary>
    public string Clock(Timestamp moment) => toLocal(moment).ToString("HH:mm:ss", CultureInfo.InvariantCulture);

    /// <summary>Writes a line of the summary: a label and what it says.</summary>
    public void WriteFact(string label, string text, Tone tone = Tone.Plain)
    {
        const int LabelWidth = 9;
        var first = true;
        foreach (var line in TextWrap.Wrap(SafeText.Line(text), textWidth - LabelWidth))
        {
            var head = first ? label : string.Empty;
            output.WriteLine(
                style.Paint(head, Tone.Strong) + new string(' ', LabelWidth - head.Length) + style.Paint(line, tone));
            first = false;
        }
    }

    /// <summary>Begins a section.</summary>
    public void WriteTitle(string title)
    {
        output.WriteLine();
        output.WriteLine(style.Paint(title, Tone.Strong));
    }

    /// <summary>Writes a table of the section.</summary>
    public void WriteTable(TextTable table) => table.Write(output, style, tableWidth, SectionIndent);

    /// <summary>Writes a paragraph of the section.</summary>
    public void WriteText(string text, int indent = SectionIndent, Tone tone = Tone.Plain)
    {
        foreach (var line in TextWrap.Wrap(SafeText.Line(text), textWidth - indent))
        {
            output.WriteLine(new string(' ', indent) + style.Paint(line, tone));
        }
    }
}
