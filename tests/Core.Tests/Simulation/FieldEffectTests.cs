using System.Collections;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Microkernel.Model;
using Simulation.Cluster.Fields;

namespace Simulation.Tests;

/// <summary>
/// Holds the table of effects against the protos, so that no field or value can be added to manifests without a story
/// that shows what it does. <see cref="ClusterTests"/> plays the stories.
/// </summary>
public sealed class FieldEffectTests
{
    [Fact]
    public void Field_OfAnyManifest_HasAnEffect()
    {
        var shown = Effect.All.SelectMany(PathOf).ToHashSet();

        Assert.Empty(Fields().Except(shown).Select(field => field.FullName));
    }

    [Fact]
    public void Value_OfAnyEnumOfManifests_HasAnEffectOrIsRefused()
    {
        var shown = Effect.All.SelectMany(
            effect => effect.Rows.SelectMany(row => ValuesOf(effect, row.Value).OfType<Enum>()
                .Select(value => (PathOf(effect)[^1], Convert.ToInt32(value, null))))).ToHashSet();

        Assert.Empty(
            from field in Fields()
            where field.FieldType == FieldType.Enum
            from value in field.EnumType.Values
            where value.Number != 0 && !shown.Contains((field, value.Number))
            select $"{field.FullName}={value.Name}");
    }

    [Fact]
    public void Effect_OfAField_DiffersWhereThatFieldDoes() => Assert.Empty(
        from effect in Effect.All
        let rows = effect.Rows.Select(row => (Values: string.Join('|', ValuesOf(effect, row.Value)), row.Seen)).ToList()
        where !rows.Exists(one => rows.Exists(other => one.Values != other.Values && one.Seen != other.Seen))
        select effect.Field);

    /// <summary>
    /// All fields of all specs, each once. Alerts, Files and checks have their effect outside of the cluster: tests
    /// with real receivers, disks and applications show it.
    /// </summary>
    private static HashSet<FieldDescriptor> Fields()
    {
        var fields = new HashSet<FieldDescriptor>();
        var next = new Stack<FieldDescriptor>(
            Kinds.All.Where(kind => kind.Name is not ("Alert" or "File")).SelectMany(kind => Inside(kind.Field))
                .Where(field => FieldAnnotations.Of(field).Reference != "File")
                .Where(field => field.FullName != "microkernel.v1.ResourceSpec.check"));
        while (next.TryPop(out var field))
        {
            if (fields.Add(field))
            {
                Inside(field).ToList().ForEach(next.Push);
            }
        }

        return fields;
    }

    private static IEnumerable<FieldDescriptor> Inside(FieldDescriptor field) =>
        (field.IsMap
            ? field.MessageType.FindFieldByName("value")
            : field) is { FieldType: FieldType.Message, MessageType: { File.Package: "microkernel.v1" } type }
            ? type.Fields.InDeclarationOrder()
            : [];

    /// <summary>The kind's field of an object, and those down to the one that an effect is about.</summary>
    private static List<FieldDescriptor> PathOf(Effect effect)
    {
        var names = effect.Field.Split('.');
        List<FieldDescriptor> path = [Kinds.All.Single(kind => kind.Name == names[0]).Field];
        foreach (var name in names.Skip(1))
        {
            path.Add(Inside(path[^1]).Single(field => field.JsonName == name));
        }

        return path;
    }

    private static IEnumerable<object> ValuesOf(Effect effect, string value) => PathOf(effect).Aggregate(
        Stage.Read(effect.With(value)).Cast<object>(),
        (messages, field) => messages.Cast<IMessage>()
            .Where(message => !field.HasPresence || field.Accessor.HasValue(message))
            .SelectMany(message => field.Accessor.GetValue(message) switch
            {
                IDictionary map => map.Values.Cast<object>(),
                IList list => list.Cast<object>(),
                var one => [one],
            }));
}
