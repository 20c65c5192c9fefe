using Google.Protobuf;

namespace Microkernel.Kernel.State;

/// <summary>Splits items into batches by count and by bytes. An item that is larger than a batch goes alone.</summary>
internal static class Batching
{
    /// <summary>Returns all in order, each portion as it is asked for.</summary>
    /// <param name="all">What is to be sent.</param>
    /// <param name="countMax">Most in one portion.</param>
    /// <param name="messageOf">What counts of each.</param>
    public static IEnumerable<List<T>> Of<T>(IEnumerable<T> all, int countMax, Func<T, IMessage> messageOf)
    {
        var portion = new List<T>();
        var bytes = 0L;
        foreach (var one in all)
        {
            var size = messageOf(one).CalculateSize();
            if (portion.Count == countMax || (portion.Count > 0 && bytes + size > Limits.PortionBytes))
            {
                yield return portion;
                portion = [];
                bytes = 0;
            }
            portion.Add(one);
            bytes += size;
        }
        if (portion.Count > 0)
        {
            yield return portion;
        }
    }
}
