using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands;
using Microkernel.Cli.Output;
using Microkernel.V1;

namespace Microkernel.Cli.StatusView;

/// <summary>Lays out the status of a cluster on a screen; what needs a person comes first.</summary>
internal static class StatusScreen
{
    /// <summary>Lines longer than this are hard to read, however wide the screen is.</summary>
    private const int WidthMax = 120;

    /// <summary>Writes the screen.</summary>
    /// <param name="session">Says where to, and how wide it may be.</param>
    /// <param name="status">The status.</param>
    /// <param name="events">What happened last, the oldest first; may be empty.</param>
    public static void Write(CommandSession session, GetStatusResponse status, IReadOnlyCollection<Event> events)
    {
        var isWide = session.Format == OutputFormat.Wide;
        var page = new StatusPage(
            session.Out, session.Style, Math.Min(session.Terminal.Width, WidthMax),
            isWide ? null : session.Terminal.Width, session.Terminal.ToLocal);
        StatusSummary.Write(page, status);
        ProblemSection.Write(page, status);
        if (status.Silences.Count > 0)
        {
            page.WriteTitle("No messages about");
            foreach (var silence in status.Silences)
            {
                page.WriteText(SilenceText.Line(silence, session.Terminal.ToLocal));
            }
        }

        PendingSection.Write(page, status, isWide);
        NodeSection.Write(page, status, isWide);
        ResourceSection.Write(page, status, isWide);
        RingSection.Write(page, status, isWide);
        FenceDeviceSection.Write(page, status, isWide);
        if (events.Count > 0)
        {
            page.WriteTitle("Last events");
            var lines = new EventLines(session);
            foreach (var happened in events)
            {
                lines.Write(happened);
            }
        }
    }
}
