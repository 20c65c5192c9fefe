using Google.Protobuf.WellKnownTypes;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Workflows;

/// <summary>The recipe that returns resources and their Files to an earlier revision.</summary>
internal static class Rollback
{
    public static async Task<(List<Object> Objects, List<string> Notes)> ExpandAsync(
        RollbackRecipe recipe, IReadOnlyList<Object> all, IClusterReader cluster, CancellationToken ct)
    {
        var release = new Release(all, recipe.Name);
        var trail = new List<AuditRecord>();
        Timestamp? begin = null;
        await cluster.ReadAuditAsync(
            record =>
            {
                begin ??= record.Time;
                trail.AddRange(record.Changes.Count > 0 ? [record] : []);
            },
            ct);
        if (recipe.To is not null && (begin is null || recipe.To < begin))
        {
            throw Mistakes.Refused("to", "The audit trail does not go back so far", "Apply your saved manifests.");
        }

        var undone = release.Undo(trail, recipe.To);
        var objects = release.Restored();
        return objects.Count > 0
            ? (objects, [.. undone.SelectMany(one => NotesOn(one, recipe)), .. NotesOnOthers(objects, all, release)])
            : throw Mistakes.Refused(
                "name", $"{recipe.Name} has no earlier revision {(recipe.To is null ? "on record" : "at that time")}",
                "'mkctl diff --since TIME' shows what has changed.");
    }

    private static IEnumerable<string> NotesOn(AuditRecord undone, RollbackRecipe recipe) =>
    [
        $"This undoes the change that {undone.Who} made at {undone.Time.ToDateTime():yyyy-MM-dd HH:mm:ss} UTC.",
        .. from change in undone.Changes
           where change is { Old.Group: not null, New.Group: not null } && change.New.Name() == recipe.Name
           select $"That also changed {change.New.Title()}, whose members and settings stay as they are now.",
    ];

    private static IEnumerable<string> NotesOnOthers(List<Object> restored, IEnumerable<Object> all, Release own) =>
        from needs in FileNeeds.Of(all.Where(o => o.Resource is not null), restored.Where(o => o.File is not null))
        where !own.Resources.Contains(needs.Key)
        from file in needs
        select $"{needs.Key} needs {file.Title()} too, and also gets its earlier revision.";
}
