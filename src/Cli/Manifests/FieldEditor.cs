using System.Collections;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Microkernel.Model;

namespace Microkernel.Manifests;

/// <summary>
/// Changes single fields of an object, named as manifests and messages name them: <c>spec.stickiness</c>,
/// <c>metadata.labels.tier</c>. What follows the name of a map is the key, dots included.
/// </summary>
public static class FieldEditor
{
    private const string Source = "command line";

    /// <summary>Gives a field a value, written as in a manifest; a list also as names with commas between.</summary>
    /// <exception cref="ManifestException">There is no such field, or it does not take the value.</exception>
    public static void Set(V1.Object @object, string path, string value)
    {
        var problems = new ProblemList(Source);
        var place = Find(@object, path, problems, create: true)!;
        Clear(place);
        var node = ToNode(place, value, problems);
        var entry = new MappingEntry(new ScalarNode(place.Field.JsonName, IsQuoted: true), node);
        new MessageReader(problems).Read(new MappingNode([entry]), place.Owner, place.OwnerPath);
        if (problems.Problems.Count > 0)
        {
            throw new ManifestException(problems.Problems);
        }
    }

    /// <summary>Takes the value of a field away, so that its default counts.</summary>
    /// <exception cref="ManifestException">There is no such field.</exception>
    public static void Clear(V1.Object @object, string path)
    {
        if (Find(@object, path, new ProblemList(Source), create: false) is { } place)
        {
            Clear(place);
        }
    }

    private static void Clear(Place place)
    {
        if (place.Key is null)
        {
            place.Field.Accessor.Clear(place.Owner);
        }
        else
        {
            ((IDictionary)place.Field.Accessor.GetValue(place.Owner)).Remove(place.Key);
        }
    }

    private static ManifestNode ToNode(Place place, string value, ProblemList problems)
    {
        if (place.Key is not null)
        {
            var valueField = place.Field.MessageType.FindFieldByName("value");
            return new MappingNode(
                [new MappingEntry(new ScalarNode(place.Key, IsQuoted: true), Scalar(valueField, value))]);
        }

        var isList = place.Field is { IsRepeated: true, IsMap: false };
        var isScalar = place.Field.FieldType != FieldType.Message || ScalarReader.IsScalar(place.Field.MessageType);
        if (isScalar && !isList)
        {
            return Scalar(place.Field, value);
        }

        var read = YamlTreeReader.Read(value, problems) is [var only] ? only : new ScalarNode(value, IsQuoted: true);
        return isList && isScalar && read is ScalarNode
            ? new SequenceNode([.. value.Split(',', StringSplitOptions.TrimEntries).Select(item => Scalar(place.Field,
                item))])
            : read;
    }

    private static ScalarNode Scalar(FieldDescriptor field, string value) =>
        new(value, IsQuoted: field.FieldType == FieldType.String);

    /// <summary>Walks to a field; null where something on the way is not there and is not to be made.</summary>
    private static Place? Find(V1.Object @object, string path, ProblemList problems, bool create)
    {
        var (head, rest) = Cut(path);
        var owner = head switch
        {
            "metadata" => @object.Metadata,
            "spec" => @object.Spec(),
            _ => null,
        };
        if (owner is null || rest.Length == 0)
        {
            throw Wrong(problems, path, "Not the path of a field", "as spec.priority or metadata.labels.tier");
        }

        for (var ownerPath = head; ;)
        {
            (var name, rest) = Cut(rest);
            var fields = owner.Descriptor.Fields.InDeclarationOrder();
            var fieldPath = FieldNames.Join(ownerPath, name);
            if (fields.FirstOrDefault(f => f.JsonName == name || f.Name == name) is not { } field)
            {
                var names = fields.Select(f => f.JsonName).ToList();
                throw Wrong(
                    problems, fieldPath, MessageReader.UnknownField(name, names), $"one of {string.Join(", ", names)}");
            }

            if (rest.Length == 0 || field.IsMap)
            {
                return new Place(owner, ownerPath, field, rest.Length == 0 ? null : rest);
            }

            if (field.IsRepeated || field.FieldType != FieldType.Message || ScalarReader.IsScalar(field.MessageType))
            {
                throw Wrong(problems, fieldPath, "It has no fields of its own", $"{fieldPath}=VALUE");
            }

            if (field.Accessor.GetValue(owner) is not IMessage inner)
            {
                if (!create)
                {
                    return null;
                }

                inner = field.MessageType.Parser.ParseFrom([]);
                field.Accessor.SetValue(owner, inner);
            }

            (owner, ownerPath) = (inner, fieldPath);
        }
    }

    private static ManifestException Wrong(ProblemList problems, string path, string message, string expected)
    {
        problems.Add(0, 0, path, null, message, expected);
        return new ManifestException(problems.Problems);
    }

    private static (string Head, string Tail) Cut(string path)
    {
        var dot = path.IndexOf('.', StringComparison.Ordinal);
        return dot < 0 ? (path, string.Empty) : (path[..dot], path[(dot + 1)..]);
    }

    private sealed record Place(IMessage Owner, string OwnerPath, FieldDescriptor Field, string? Key);
}
