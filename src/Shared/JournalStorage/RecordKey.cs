using System.Text;

namespace Microkernel.Journal.Storage;

/// <summary>
/// The one number by which a file knows a record: its sequence, and a few bits of its node for the rare case that two
/// nodes record within the same microsecond. It sorts by time, and the same record always gets the same one.
/// </summary>
internal static class RecordKey
{
    private const int NodeBits = 10;

    public static long Of(long sequence, string node)
    {
        // FNV-1a: string.GetHashCode differs from process to process.
        var hash = 2166136261;
        foreach (var one in Encoding.UTF8.GetBytes(node))
        {
            hash = (hash ^ one) * 16777619;
        }

        return First(sequence) | (hash ^ (hash >> 16)) & ((1 << NodeBits) - 1);
    }

    /// <summary>Returns the lowest key that a sequence can have.</summary>
    public static long First(long sequence) => Math.Min(sequence, long.MaxValue >> NodeBits) << NodeBits;

    public static long SequenceOf(long key) => key >> NodeBits;
}
