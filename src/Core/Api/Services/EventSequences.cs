using Microkernel.V1;

namespace Microkernel.Api.Services;

/// <summary>Gives each event a number of its own, although several may share a revision of the store. Pure.</summary>
internal static class EventSequences
{
    /// <summary>Readers keep sequences as cursors, so this offset must not change.</summary>
    private const long First = 100_000_000_000;

    /// <summary>More than one write holds.</summary>
    private const long PerRevision = 100;

    /// <summary>It counts back from the last event of a write, because the first ones expire first.</summary>
    public static IEnumerable<Event> Read(IEnumerable<Mvccpb.KeyValue> stored) =>
        from write in stored.GroupBy(pair => pair.ModRevision).OrderBy(write => write.Key)
        from pair in write.Index()
        let later = write.Count() - 1 - pair.Index
        select new Event(Event.Parser.ParseFrom(pair.Item.Value)) { Sequence = LastOf(write.Key) - later };

    private static long LastOf(long revision) => First + (revision * PerRevision);
}
