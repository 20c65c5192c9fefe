using Google.Protobuf;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.State;

/// <summary>
/// One node's records that say only "the probe found nothing", which share a key (ADR 0065). It is just their encoding:
/// the rules of claims see the same records. Immutable, and parsed when it is first read.
/// </summary>
internal sealed class NotRunningRow
{
    public static readonly NotRunningRow Empty = new(ByteString.Empty);

    private readonly ByteString _stored;
    private readonly RenamedResources? _names;
    private NotRunningRow? _byName;

    public NotRunningRow(ByteString stored, RenamedResources? names = null)
    {
        _stored = stored;
        _names = names;
    }

    public bool IsEmpty => _stored.IsEmpty;

    public IEnumerable<string> Instances => Findings.Keys;

    private Dictionary<string, Finding> Findings => field ??= Parse();

    /// <summary>Whether a row keeps all of a record but its time, which nothing reads of a stopped instance.</summary>
    public static bool CanHold(ResourceRecord record) => record is { State: RecordedState.Stopped, StartSequence: 0 }
        && record.Equals(new ResourceRecord
        {
            State = record.State,
            Since = record.Since,
            Incarnation = record.Incarnation,
            StoppedAs = record.StoppedAs,
            LookedRevision = record.LookedRevision,
        });

    public bool Contains(string instance) => Findings.ContainsKey(instance);

    public string? IncarnationOf(string instance) => Findings.GetValueOrDefault(instance).Incarnation;

    public ResourceRecord? Find(string instance) =>
        Findings.TryGetValue(instance, out var found) ? found.WriteTo(new ResourceRecord()) : null;

    /// <summary>Converts all records. Creating them would take most of the time, so one object is reused.</summary>
    public T[] ConvertAll<T>(Func<string, ResourceRecord, T> convert)
    {
        var record = new ResourceRecord();
        return [.. Findings.Select(pair => convert(pair.Key, pair.Value.WriteTo(record)))];
    }

    /// <summary>The instances that were added, probed again or dropped since an earlier row.</summary>
    public IEnumerable<string> ChangedSince(NotRunningRow earlier) => this == earlier
        ? []
        : earlier.Instances.Where(instance => !Contains(instance)).Concat(
            Findings.Where(pair => earlier.Findings.GetValueOrDefault(pair.Key) != pair.Value).Select(one => one.Key));

    /// <summary>The same by the declared names.</summary>
    public NotRunningRow ByName(RenamedResources names) => _byName is { } known && known._names == names
        ? known
        : _byName = new NotRunningRow(_stored, names);

    private Dictionary<string, Finding> Parse()
    {
        var row = NotRunningRecord.Parser.ParseFrom(_stored);
        var findings = new Dictionary<string, Finding>(row.Instances.Count);
        foreach (var (index, instance) in row.Instances.Index())
        {
            if (_names?.IsLeftOver(instance) != true)
            {
                findings[_names?.NameOf(instance) ?? instance] =
                    new Finding(row.Incarnation, row.StoppedAs[index], row.LookedRevision[index]);
            }
        }

        return findings;
    }

    private readonly record struct Finding(string Incarnation, ulong StoppedAs, long LookedRevision)
    {
        public ResourceRecord WriteTo(ResourceRecord record)
        {
            record.State = RecordedState.Stopped;
            record.Incarnation = Incarnation;
            record.StoppedAs = StoppedAs;
            record.LookedRevision = LookedRevision;
            return record;
        }
    }
}
