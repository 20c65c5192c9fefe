using System.Collections;
using System.Collections.Immutable;

namespace Microkernel.Kernel.State;

/// <summary>A record with the revision of its last change, which is 0 if it is not stored.</summary>
internal readonly record struct Row<TRecord>(TRecord Record, long Revision);

/// <summary>The rows of a table in one snapshot. Immutable: a table that has not changed is the same object.</summary>
internal sealed class Rows<TKey, TRecord>(ImmutableDictionary<TKey, Row<TRecord>> rows)
    : IReadOnlyDictionary<TKey, TRecord>
    where TKey : notnull
{
    public static readonly Rows<TKey, TRecord> Empty = new([]);

    public ImmutableDictionary<TKey, Row<TRecord>> WithRevisions => rows;

    public ImmutableDictionary<TKey, long> Revisions =>
        field ??= rows.ToImmutableDictionary(row => row.Key, row => row.Value.Revision);

    public int Count => rows.Count;

    public bool IsEmpty => rows.IsEmpty;

    public IEnumerable<TKey> Keys => rows.Keys;

    public IEnumerable<TRecord> Values => rows.Values.Select(row => row.Record);

    public TRecord this[TKey key] => rows[key].Record;

    /// <summary>The revision of a row's last change; 0 if there is no such row.</summary>
    public long RevisionOf(TKey key) => rows.GetValueOrDefault(key).Revision;

    public bool ContainsKey(TKey key) => rows.ContainsKey(key);

    public bool TryGetValue(TKey key, out TRecord value)
    {
        var isFound = rows.TryGetValue(key, out var row);
        value = row.Record;
        return isFound;
    }

    /// <summary>Without a revision the change is only supposed, and the row keeps the revision that it has.</summary>
    public Rows<TKey, TRecord> SetItem(TKey key, TRecord record, long? revision = null) =>
        new(rows.SetItem(key, new(record, revision ?? RevisionOf(key))));

    public Rows<TKey, TRecord> SetItems(IEnumerable<KeyValuePair<TKey, TRecord>> records) =>
        records.Aggregate(this, (changed, pair) => changed.SetItem(pair.Key, pair.Value));

    public Rows<TKey, TRecord> Remove(TKey key) => ContainsKey(key) ? new(rows.Remove(key)) : this;

    public IEnumerator<KeyValuePair<TKey, TRecord>> GetEnumerator()
    {
        foreach (var (key, row) in rows)
        {
            yield return new(key, row.Record);
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
