using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Audit;

/// <summary>
/// Limits how much of the changed objects an audit record keeps, as both are written in one transaction. Pure.
/// </summary>
internal static class AuditContents
{
    /// <summary>Bytes for the lengths and keys around a change.</summary>
    private const int FrameBytes = 32;

    /// <summary>
    /// Keeps each change whole as far as there is room, the first ones first; of the others the names.
    /// </summary>
    public static IReadOnlyList<AuditChange> Fit(IReadOnlyList<AuditChange> changes, long roomBytes)
    {
        if (changes.Sum(BytesOf) <= roomBytes)
        {
            return changes;
        }

        var told =
            changes.Select(change => new AuditChange { Old = NameOf(change.Old), New = NameOf(change.New) }).ToArray();
        roomBytes -= told.Sum(BytesOf);
        for (var i = 0; i < told.Length; i++)
        {
            var more = BytesOf(changes[i]) - BytesOf(told[i]);
            if (more > roomBytes)
            {
                continue;
            }

            told[i] = changes[i];
            roomBytes = roomBytes - more;
        }
        return told;
    }

    private static long BytesOf(AuditChange change) => change.CalculateSize() + FrameBytes;

    private static Object? NameOf(Object? whole) => whole is null ? null : NameOf(whole, whole.Metadata.Generation);

    /// <summary>An object without its content.</summary>
    public static Object NameOf(Object whole, ulong generation)
    {
        var named = new Object { Metadata = new ObjectMeta { Name = whole.Name(), Generation = generation } };
        var kind = whole.Kind();
        kind.Field.Accessor.SetValue(named, kind.Spec.Parser.ParseFrom([]));
        return named;
    }
}
