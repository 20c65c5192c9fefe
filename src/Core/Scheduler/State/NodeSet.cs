using System.Numerics;

namespace Microkernel.Scheduling.State;

/// <summary>Some nodes, by their positions in <see cref="ClusterState.Nodes"/>.</summary>
internal readonly record struct NodeSet(ulong Bits)
{
    public const int Limit = 64;

    public static NodeSet None => default;

    public static NodeSet All => new(ulong.MaxValue);

    public bool Any => Bits != 0;

    public bool IsEmpty => Bits == 0;

    public int Count => BitOperations.PopCount(Bits);

    /// <summary>Gets the lowest position; -1 of none.</summary>
    public int First => Bits == 0 ? -1 : BitOperations.TrailingZeroCount(Bits);

    /// <summary>Returns one node; none for -1.</summary>
    public static NodeSet Of(int node) => node < 0 ? default : new(1UL << node);

    public static NodeSet operator |(NodeSet a, NodeSet b) => new(a.Bits | b.Bits);

    public static NodeSet operator &(NodeSet a, NodeSet b) => new(a.Bits & b.Bits);

    public static NodeSet operator -(NodeSet a, NodeSet b) => new(a.Bits & ~b.Bits);

    public bool Has(int node) => Meets(Of(node));

    public bool Meets(NodeSet other) => (Bits & other.Bits) != 0;

    public Enumerator GetEnumerator() => new(Bits);

    public IEnumerable<int> Each()
    {
        foreach (var node in this)
        {
            yield return node;
        }
    }

    internal struct Enumerator(ulong bits)
    {
        private ulong _left = bits;

        public int Current { get; private set; }

        public bool MoveNext()
        {
            if (_left == 0)
            {
                return false;
            }

            Current = BitOperations.TrailingZeroCount(_left);
            _left &= _left - 1;
            return true;
        }
    }
}
