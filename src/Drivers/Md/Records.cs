using Microkernel.Md.V1;

namespace Microkernel.Drivers.Md;

/// <summary>Questions to the record of an array, and changes of it. Pure.</summary>
internal static class Records
{
    /// <summary>How many legs hold all data: both levels can spare one.</summary>
    public static int Needed(this ArrayRecord record) => record.Legs.Count - 1;

    public static IEnumerable<int> Slots(this ArrayRecord record, LegState state) =>
        Enumerable.Range(0, record.Legs.Count).Where(slot => record.Legs[slot].State == state);

    public static IEnumerable<string> CurrentNodes(this ArrayRecord record) =>
        record.Slots(LegState.Current).Select(slot => record.Legs[slot].Node);

    /// <summary>Returns a copy to be changed and stored next.</summary>
    /// <remarks>mdadm takes a leg for current whose count of events is lower by one, so it rises by two.</remarks>
    public static ArrayRecord Next(this ArrayRecord record) => new(record) { Generation = record.Generation + 2 };

    /// <summary>Returns what is still true of a record in another history of the store: which array it is of.</summary>
    public static ArrayRecord CarriedInto(this ArrayRecord record, string history) =>
        new() { Uuid = record.Uuid, Level = record.Level, Generation = record.Generation, History = history };

    /// <summary>Returns the next record, in which exactly these legs are current.</summary>
    public static ArrayRecord WithCurrent(this ArrayRecord record, IReadOnlyCollection<int> slots)
    {
        var next = record.Next();
        if (slots.Except(record.Slots(LegState.Current)).Any())
        {
            next.MergedGeneration = next.Generation;
        }

        foreach (var (slot, leg) in next.Legs.Index())
        {
            leg.State = slots.Contains(slot) ? LegState.Current
                : leg.State != LegState.Current ? leg.State
                : record.Level == 1 ? LegState.Behind
                : LegState.Outdated;
        }

        return next;
    }

    /// <summary>Returns the next record, in which no leg relies on the bitmap.</summary>
    public static ArrayRecord WithoutBitmap(this ArrayRecord record)
    {
        var next = record.Next();
        foreach (var leg in next.Legs)
        {
            leg.State = leg.State switch
            {
                LegState.Behind => LegState.Outdated,
                LegState.CatchingUp => LegState.Empty,
                _ => leg.State,
            };
        }

        return next;
    }

    /// <summary>Whether the bitmap has all that a leg lacks.</summary>
    public static bool IsInBitmap(this Leg leg) => leg.State is LegState.Behind or LegState.CatchingUp;
}
