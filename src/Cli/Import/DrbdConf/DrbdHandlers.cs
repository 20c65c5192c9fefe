using Microkernel.Import.Sources;

namespace Microkernel.Import.DrbdConf;

/// <summary>Handlers that other cluster managers brought along.</summary>
internal static class DrbdHandlers
{
    private static readonly (string Part, string Why)[] Known =
    [
        ("tnf-drbd-fence", "the script asked Pacemaker to fence the peer; the driver asks the core instead"),
        ("crm-fence-peer", "the script reported to Pacemaker that the peer is outdated; the driver asks the core instead"),
        ("crm-unfence-peer", "the script reported to Pacemaker that the peer is back; the driver reports it to the core instead"),
        ("stonith_admin-fence-peer", "the script asked Pacemaker to fence the peer; the driver asks the core instead"),
        ("obliterate-peer", "the script asked cman to fence the peer; the driver asks the core instead"),
        ("rhcs_fence", "the script asked cman to fence the peer; the driver asks the core instead"),
        ("outdate-peer", "Heartbeat's dopd outdated the peer; the driver asks the core instead"),
        ("drbd-peer-outdater", "Heartbeat's dopd outdated the peer; the driver asks the core instead"),
        ("notify-", "the script sent a mail; the driver streams it as an event, and alerts come from that"),
    ];

    /// <summary>
    /// What takes the place of a script that fenced the peer; the kernel starts it without any open file.
    /// </summary>
    private const string FencePeer = "exec </dev/null >/dev/kmsg 2>&1; /usr/lib/microkernel/drbd-fence-peer";

    /// <summary>Reports the handlers in sections that a kept agent still reads, where they cannot stay.</summary>
    public static void ReportKept(
        IEnumerable<SourceElement> sections, string disk, NativeResource resource, ImportContext context)
    {
        foreach (var handler in sections.SelectMany(s => s.Children).Where(c => c.Name == "handlers")
            .SelectMany(h => h.Attributes))
        {
            if (InKeptFile(handler.Name, handler.Value, disk, resource.Name) is { } instead)
            {
                context.Say(ImportSeverity.ChangedMeaning, handler, instead, resource.Draft);
            }
        }
    }

    /// <summary>
    /// Returns what has to take the place of a handler in a file that stays in use; null where it can stay.
    /// </summary>
    /// <param name="name">The handler.</param>
    /// <param name="command">What it runs.</param>
    /// <param name="disk">The resource's name in the file.</param>
    /// <param name="resource">Its name in the cluster.</param>
    private static string? InKeptFile(string name, string command, string disk, string resource)
    {
        if (WhyNot(command) is null || command.Contains("notify-", StringComparison.Ordinal))
        {
            return null;
        }

        return name is "fence-peer" or "outdate-peer"
            ? "the file stays in use, and this script asks a cluster manager that is gone: DRBD would wait for it, and never"
                + $" promote the survivor. On each host remove it, and write into the handlers of resource {disk}:"
                + $" fence-peer \"{FencePeer} {resource}\";"
            : "the file stays in use, and this script calls a cluster manager that is gone: remove the line on each host;"
                + " nothing is left that it would undo";
    }

    /// <summary>Returns why a handler is not taken over; null when it is.</summary>
    public static string? WhyNot(string command) => Known
        .Where(k => command.Contains(k.Part, StringComparison.Ordinal))
        .Select(k => k.Why)
        .FirstOrDefault();
}
