namespace Microkernel.Import;

/// <summary>
/// Collects what a saved state has beside objects. Its import is for playing it as it was, not for taking it over:
/// names are kept, fence devices are resources, and what the old manager had left for a moment counts.
/// </summary>
/// <param name="time">When it was.</param>
internal sealed class SavedParts(DateTimeOffset time)
{
    public DateTimeOffset Time => time;

    /// <summary>Gets ids that stand for objects of other names: of clones, tags, templates.</summary>
    public Dictionary<string, IReadOnlyList<string>> Names { get; } = new(StringComparer.Ordinal);

    public List<SavedTicket> Tickets { get; } = [];

    public List<string> Bundles { get; } = [];
}
