using Microkernel.Kernel.State;

namespace Microkernel.Kernel.Attributes;

/// <summary>
/// A write that has timed out may still be committed, even after a newer one. A driver does not repeat itself, so the
/// old value would then stay for good.
/// </summary>
internal sealed class LateWrites
{
    private readonly Dictionary<AttributeOfNode, Entry> _doubts = [];

    /// <summary>Notes an update whose write has failed.</summary>
    public void Doubt(AttributeOfNode at, AttributeUpdate update)
    {
        _doubts.TryAdd(at, new(update));
        _doubts[at].Values.Add(update.Change.Value);
    }

    /// <summary>Notes an update that the store has.</summary>
    public void Settle(AttributeOfNode at, AttributeUpdate update) => _doubts.GetValueOrDefault(at)?.Settled = update;

    public bool HaveArrived(ClusterSnapshot snapshot) => Arrived(snapshot).Any();

    /// <summary>Returns the updates that late writes have replaced, each once.</summary>
    public List<(AttributeOfNode At, AttributeUpdate Update)> TakeReplaced(ClusterSnapshot snapshot)
    {
        var arrived = Arrived(snapshot).ToList();
        arrived.ForEach(at => _doubts[at].Values.Remove(ValueOf(snapshot, at)));
        return arrived.ConvertAll(at => (at, _doubts[at].Settled));
    }

    private static string ValueOf(ClusterSnapshot snapshot, AttributeOfNode at) =>
        snapshot.Attributes.GetValueOrDefault(at)?.Value ?? "";

    private IEnumerable<AttributeOfNode> Arrived(ClusterSnapshot snapshot) =>
        from doubt in _doubts
        let value = ValueOf(snapshot, doubt.Key)
        where value != doubt.Value.Settled.Change.Value && doubt.Value.Values.Contains(value)
        select doubt.Key;

    private sealed class Entry(AttributeUpdate settled)
    {
        public AttributeUpdate Settled { get; set; } = settled;

        public HashSet<string> Values { get; } = [];
    }
}
