using System.Globalization;
using Microkernel.Consensus;

namespace Microkernel.Kernel.State;

/// <summary>
/// Counts the starts of this node's core, in its data directory: drivers refuse a lower number. It begins at the time
/// of the first start, so that drivers which served the host's last cluster take the core of its next one.
/// </summary>
internal static class CoreEpoch
{
    /// <summary>Raises the number, on disk before anyone hears it.</summary>
    /// <param name="dataDirectory">Where it is kept.</param>
    /// <param name="time">The clock.</param>
    /// <param name="above">The last number that the cluster knows of a node that has lost its own.</param>
    /// <exception cref="InvalidDataException">The file holds something else.</exception>
    public static ulong Raise(string dataDirectory, TimeProvider time, ulong above = 0)
    {
        Directory.CreateDirectory(dataDirectory);
        var path = Path.Combine(dataDirectory, DataNames.CoreEpoch);
        var last = (ulong)Math.Max(0, time.GetUtcNow().ToUnixTimeSeconds());
        if (File.Exists(path) &&
            !ulong.TryParse(File.ReadAllText(path).Trim(), NumberStyles.None, CultureInfo.InvariantCulture, out last))
        {
            throw new InvalidDataException($"{path}: expected a number");
        }

        var next = Math.Max(last, above) + 1;
        var beside = path + ".new";
        using (var stream = new FileStream(beside, FileMode.Create))
        {
            stream.Write(System.Text.Encoding.ASCII.GetBytes(next.ToString(CultureInfo.InvariantCulture) + "\n"));
            stream.Flush(flushToDisk: true);
        }
        File.Move(beside, path, overwrite: true);
        return next;
    }
}
