using System.Diagnostics.Metrics;

namespace Microkernel.Journal;

/// <summary>What the journal measures of itself.</summary>
internal sealed class JournalMetrics : IDisposable
{
    private readonly Meter _meter = new("Microkernel.Journal");
    private readonly Counter<long> _records;
    private readonly Counter<long> _damaged;

    public JournalMetrics()
    {
        _records = _meter.CreateCounter<long>("microkernel_journal_records_total", description: "Records taken.");
        _damaged = _meter.CreateCounter<long>(
            "microkernel_journal_damaged_files_total", description: "Files that were found damaged and set aside.");
        _meter.CreateObservableGauge(
            "microkernel_journal_size_bytes", () => Bytes, "By", "Disk that the journal takes.");
        // A counter that appears with its first failure shows no rise.
        _damaged.Add(0);
    }

    /// <summary>Gets or sets the disk that the files take.</summary>
    public long Bytes { get; set; }

    public void Kept(int records) => _records.Add(records);

    public void Damaged() => _damaged.Add(1);

    public void Dispose() => _meter.Dispose();
}
