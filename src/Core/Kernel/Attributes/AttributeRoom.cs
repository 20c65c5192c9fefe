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

    /// <summary>Takes the room for a new value; false if there is none. What does not grow always has room.</summary>
    public bool TryTake(AttributeOfNode at, string driver, string value)
    {
        var growth = BytesOf(at, value) - BytesOf(at, snapshot.Attributes.GetValueOrDefault(at)?.Value ?? "");
        if (growth <= 0 || IsOfResource(at))
        {
            return growth <= 0 || value.Length <= Limits.TextCharacters;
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
