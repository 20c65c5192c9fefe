using System.Security.Cryptography;
using Microkernel.Model;

namespace Microkernel.Manifests;

/// <summary>A field that two versions of an object do not have in common.</summary>
/// <param name="Path">Its path in the manifest, as <c>spec.parameters.port</c>.</param>
/// <param name="Old">What it was; null where it was not set.</param>
/// <param name="New">What it is; null where it is not set.</param>
public sealed record FieldDifference(string Path, string? Old, string? New)
{
    /// <summary>What changes by itself with each change.</summary>
    private static readonly string[] Kept =
        ["apiVersion", "metadata.revision", "metadata.generation", "metadata.created", "metadata.manifestHolds"];

    /// <summary>Finds the differences, in the order of the manifest.</summary>
    /// <param name="old">As it was; null where it did not exist.</param>
    /// <param name="new">As it is; null where it is gone.</param>
    public static IReadOnlyList<FieldDifference> Find(V1.Object? old, V1.Object? @new)
    {
        var (before, after) = (Fields(old), Fields(@new));
        return
        [
            .. before.Keys.Union(after.Keys).Where(path => !Kept.Contains(path))
                .Select(path => new FieldDifference(
                    path, before.GetValueOrDefault(path), after.GetValueOrDefault(path)))
                .Where(field => field.Old != field.New)
                .SelectMany(field => field is { Path: "spec.text", Old: not null, New: not null }
                    ? LineDifferences.Find(field.Path, old!.File.Text, @new!.File.Text)
                    : [field]),
        ];
    }

    private static Dictionary<string, string> Fields(V1.Object? item)
    {
        var fields = new Dictionary<string, string>();
        if (item is not null)
        {
            Collect(MessageNodes.Of(item), string.Empty, fields);
        }

        if (item?.File is { } file && (file.HasText || file.HasBinary) && file.OwnContent() is var content)
        {
            fields[file.HasText ? "spec.text" : "spec.binary"] =
                $"{content.Length} bytes, SHA-256 {Convert.ToHexStringLower(SHA256.HashData(content.Span), 0, 8)}";
        }

        return fields;
    }

    private static void Collect(ManifestNode node, string path, Dictionary<string, string> fields)
    {
        switch (node)
        {
            case ScalarNode scalar:
                fields[path] = scalar.Text;
                break;
            case SequenceNode list when list.Items.All(item => item is ScalarNode):
                fields[path] = string.Join(", ", list.Items.Cast<ScalarNode>().Select(item => item.Text));
                break;
            case SequenceNode list:
                for (var i = 0; i < list.Items.Count; i++)
                {
                    Collect(list.Items[i], $"{path}[{i}]", fields);
                }

                break;
            case MappingNode mapping:
                foreach (var entry in mapping.Entries)
                {
                    Collect(entry.Value, path.Length == 0 ? entry.Key.Text : $"{path}.{entry.Key.Text}", fields);
                }

                break;
        }
    }
}
