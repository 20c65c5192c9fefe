using Microkernel.Kernel.State;

namespace Microkernel.Kernel.Attributes;

/// <summary>
/// Counts what each driver's attributes take on each node. Those about a declared resource are as many as the objects,
/// so only their length is limited: an agent that floods the table cannot crowd a promotion score out.
/// </summary>
internal sealed class AttributeRoom(ClusterSnapshot snapshot)
{
    /// <summary>About what the rest of a row takes.</summary>
    private const int RowBytes = 128;

    private Dictionary<(string Node, string Driver), long> Used => field ??= snapshot.Attributes
        .Where(row => !IsOfResource(row.Key))
        .AggregateBy(row => (row.Key.Node, row.Value.Driver), 0L, (sum, row) => sum + BytesOf(row.Key, row.Value.Value))
        .ToDictionary();

    /// <summary>The drivers that have used four fifths of their room on a node.</summary>
    public IEnumerable<(string Node, string Driver)> Filling =>
        Used.Where(one => one.Value > Limits.AttributesBytes * 0.8).Select(one => one.Key).Order();

    /// <summary>Takes the room for a new value; false if there is none. A short one can replace any other.</summary>
    public bool TryTake(AttributeOfNode at, string driver, string value)
    {
        var old = snapshot.Attributes.GetValueOrDefault(at)?.Value;
        var growth = BytesOf(at, value) - BytesOf(at, old ?? "");
        if (growth <= 0 || (old is not null && value.Length <= RowBytes))
        {
            return true;
        }

        if (IsOfResource(at))
        {
            return value.Length <= Limits.TextCharacters;
        }

        var used = Used.GetValueOrDefault((at.Node, driver)) + growth;
        if (used <= Limits.AttributesBytes)
        {
            Used[(at.Node, driver)] = used;
        }

        return used <= Limits.AttributesBytes;
    }

    private static long BytesOf(AttributeOfNode at, string value) =>
        value.Length == 0 ? 0 : RowBytes + System.Text.Encoding.UTF8.GetByteCount(at.Name + value);

    private bool IsOfResource(AttributeOfNode at) => NodeAttributes.ResourceOf(at.Name) is { } resource
        && snapshot.DeclarationOf(snapshot.Renamed.NameOf(resource)) is not null;
}
