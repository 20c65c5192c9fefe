using Google.Protobuf;

namespace Microkernel.Store.Mvcc;

/// <summary>Orders keys by their bytes.</summary>
internal sealed class KeyComparer : IComparer<ByteString>
{
    public static KeyComparer Instance { get; } = new();

    public int Compare(ByteString? x, ByteString? y) => x!.Span.SequenceCompareTo(y!.Span);
}
