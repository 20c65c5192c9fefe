using Etcdserverpb;
using Microkernel.Store.Mvcc;
using Mvccpb;
using static Etcdserverpb.Compare.Types;

namespace Microkernel.Store.Transactions;

/// <summary>The conditions of transactions, as the comments of <see cref="Compare"/> define them.</summary>
internal static class Conditions
{
    private static readonly KeyValue Missing = new();

    /// <summary>
    /// Tells whether a condition holds for each key of its range, or for a missing key if there is none.
    /// </summary>
    public static bool HoldsIn(this Compare condition, in MvccView view)
    {
        bool hasKeys = false;
        var cursor = new KeyCursor(view.Root, new KeyRange(condition.Key, condition.RangeEnd));
        while (cursor.MoveNext())
        {
            if (!cursor.Current.IsLive)
            {
                continue;
            }

            if (!condition.HoldsFor(cursor.Current.Data))
            {
                return false;
            }

            hasKeys = true;
        }

        return hasKeys || (condition.Target != CompareTarget.Value && condition.HoldsFor(Missing));
    }

    private static bool HoldsFor(this Compare condition, KeyValue key)
    {
        // An operand that is unset, or set for another target, reads as 0 or empty.
        int order = condition.Target switch
        {
            CompareTarget.Version => key.Version.CompareTo(condition.Version),
            CompareTarget.Create => key.CreateRevision.CompareTo(condition.CreateRevision),
            CompareTarget.Mod => key.ModRevision.CompareTo(condition.ModRevision),
            CompareTarget.Lease => key.Lease.CompareTo(condition.Lease),
            _ => key.Value.Span.SequenceCompareTo(condition.Value.Span),
        };
        return condition.Result switch
        {
            CompareResult.Equal => order == 0,
            CompareResult.Greater => order > 0,
            CompareResult.Less => order < 0,
            CompareResult.NotEqual => order != 0,
            _ => true,
        };
    }
}
