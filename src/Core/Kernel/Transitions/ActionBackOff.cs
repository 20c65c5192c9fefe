using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Transitions;

/// <summary>
/// Delays the retry of actions that could not be carried out, twice as long each time. The wait ends at once when the
/// configuration changes or the node reports something new, as a driver that is back.
/// </summary>
internal sealed class ActionBackOff(TimeProvider time)
{
    public static readonly TimeSpan First = TimeSpan.FromSeconds(1);

    public static readonly TimeSpan Longest = TimeSpan.FromSeconds(30);

    private readonly Dictionary<ActionKey, Failure> _failures = [];

    /// <summary>Records a failure, and returns how long the action is not to be repeated.</summary>
    public TimeSpan Failed(ActionKey key, ClusterSnapshot snapshot)
    {
        var count = _failures.TryGetValue(key, out var before) && before.IsOf(key, snapshot) ? before.Count + 1 : 1;
        var wait = Waits.BackOff(First, count, Longest);

        _failures[key] = new Failure(
            count, time.GetTimestamp(), wait, snapshot.ObjectsRevision, snapshot.Reports.GetValueOrDefault(key.Node));
        return wait;
    }

    public void Succeeded(ActionKey key) => _failures.Remove(key);

    /// <summary>Whether an action is still to wait.</summary>
    public bool Holds(ActionKey key, ClusterSnapshot snapshot) =>
        _failures.TryGetValue(key, out var last) && last.IsOf(key, snapshot)
        && time.GetElapsedTime(last.At) < last.Wait;

    /// <summary>The actions that are still to wait.</summary>
    public IEnumerable<ActionKey> Waiting(ClusterSnapshot snapshot) =>
        _failures.Select(pair => pair.Key).Where(key => Holds(key, snapshot));

    private readonly record struct Failure(int Count, long At, TimeSpan Wait, long ObjectsRevision, NodeReport? Report)
    {
        public bool IsOf(ActionKey key, ClusterSnapshot snapshot) =>
            ObjectsRevision == snapshot.ObjectsRevision &&
            Equals(Report, snapshot.Reports.GetValueOrDefault(key.Node));
    }
}
