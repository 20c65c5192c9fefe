namespace Microkernel.Journal.Storage;

/// <summary>Where a journal is, and how much disk it may take.</summary>
/// <param name="Directory">Folder of its files; belongs to it alone.</param>
public sealed record JournalOptions(string Directory)
{
    /// <summary>The default of <see cref="BytesMax"/>: months of a cluster with twenty resources.</summary>
    public const long BytesMaxDefault = 1L << 30;

    /// <summary>
    /// The default of <see cref="Directory"/>: not below the core's, which goes when a host leaves its cluster.
    /// </summary>
    public const string DirectoryDefault = "/var/lib/microkernel-journal";

    /// <summary>Bytes that all files together may take; the oldest are deleted beyond that. At least 16 MiB.</summary>
    public long BytesMax { get; init; } = BytesMaxDefault;

    /// <summary>
    /// What the files are brought down to, so that they stay within <see cref="BytesMax"/> until the next checkpoint.
    /// </summary>
    internal long KeptBytesMax => BytesMax - FileBytesMax / 4;

    /// <summary>
    /// So many bytes of records force a checkpoint. They take more on the disk, with their indexes and the log.
    /// </summary>
    internal long UnsavedBytesMax => (BytesMax - KeptBytesMax) / 4;

    /// <summary>
    /// A file that has grown to this gets a successor before the day is over, so that little goes at a time.
    /// </summary>
    internal long FileBytesMax => BytesMax / 16;
}
