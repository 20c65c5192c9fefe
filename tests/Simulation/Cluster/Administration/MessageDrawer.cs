using System.Collections;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using Object = Microkernel.V1.Object;

namespace Simulation.Cluster.Administration;

/// <summary>Draws requests and objects from their descriptors, to fit what a cluster has declared.</summary>
internal sealed class MessageDrawer(Random random, ClusterSnapshot snapshot)
{
    /// <summary>Fields without which a message seldom means anything.</summary>
    private static readonly string[] Usual =
        ["objects", "node", "name", "new_name", "resources", "resource", "with", "first", "then", "score", "text"];

    /// <summary>Fields that administrators change more often than the others.</summary>
    private static readonly string[] Daily = ["parameters", "maintenance", "target_role", "text", "discovery", "role"];

    private static readonly int[] ScoreValues = [Scores.MinusInfinity, -50, 10, 200, -Scores.MinusInfinity];

    private int _depth;

    public IMessage Draw(MessageDescriptor type)
    {
        var message = type.Parser.ParseFrom([]);
        var fields = ApiSurface.FieldsOf(type).ToList();
        _depth++;
        foreach (var field in fields)
        {
            var isUsual = Usual.Contains(field.Name) && !random.OneIn(12);
            var odds = field.Name is "dry_run" or "all_nodes" or "prune" ? 10
                : field.Name is "leave" or "standby" or "with_references" or "discovery" ? 2
                : fields.Count + 1;
            if (FieldAnnotations.Of(field).IsRequired || isUsual || (_depth < 8 && random.OneIn(odds)))
            {
                Set(message, field);
            }
        }
        _depth--;
        return message;
    }

    public Object Create(Kind kind)
    {
        var created = new Object { Metadata = (ObjectMeta)Draw(ObjectMeta.Descriptor) };
        Set(created, Kinds.Get(kind).Field);
        return created;
    }

    /// <summary>A new object, or a declared one with another value in one of its fields.</summary>
    private Object DrawObject()
    {
        var kind = random.OneIn(3)
            ? (Kind)random.Pick(ApiSurface.FieldsOf(Object.Descriptor).Skip(1)).FieldNumber
            : random.Pick(Kind.Resource, Kind.Resource, Kind.Cluster, Kind.Node, Kind.Location, Kind.File);
        if (random.OneIn(kind == Kind.Location ? 2 : 12) || random.PickOrNone(snapshot.OfKind(kind)) is not { } old)
        {
            return Create(kind);
        }
        var changed = old.Clone();
        Change(changed.Spec()!);
        return changed;
    }

    private void Change(IMessage message)
    {
        var fields = ApiSurface.FieldsOf(message.Descriptor).ToList();
        var daily = random.OneIn(2) ? random.PickOrNone(fields.Where(one => Daily.Contains(one.Name))) : null;
        var field = daily ?? random.Pick<FieldDescriptor>(fields);
        switch (field.Accessor.GetValue(message))
        {
            case true:
            case ICollection { Count: > 0 } or IMessage when random.OneIn(4):
                field.Accessor.Clear(message);
                break;
            case IMessage part and not (Duration or Timestamp):
                Change(part);
                break;
            default:
                Set(message, field);
                break;
        }
    }

    private void Set(IMessage message, FieldDescriptor field)
    {
        if (field.IsMap)
        {
            var entry = Text(field).Split('=');
            var value = field.MessageType.Fields[2];
            ((IDictionary)field.Accessor.GetValue(message))[entry[0]] =
                value.FieldType == FieldType.String ? entry[1] : Value(value);
        }
        else if (field.IsRepeated)
        {
            do
            {
                ((IList)field.Accessor.GetValue(message)).Add(Value(field));
            }
            while (random.OneIn(4));
        }
        else
        {
            field.Accessor.SetValue(message, Value(field));
        }
    }

    private string Text(FieldDescriptor field) => random.Pick(FieldValues.Of(field, snapshot));

    private object Value(FieldDescriptor field) => field.FieldType switch
    {
        FieldType.Bool => !field.HasPresence || random.OneIn(2),
        FieldType.String => Text(field),
        FieldType.Bytes => ByteString.CopyFromUtf8(Text(field)),
        FieldType.Int32 => FieldAnnotations.Of(field).IsScore ? random.Pick<int>(ScoreValues) : random.Next(1, 4),
        FieldType.UInt32 => random.Pick<uint>(FieldValues.NumbersOf(field)),
        FieldType.Int64 => snapshot.ObjectsRevision,
        FieldType.Enum => System.Enum.ToObject(
            field.EnumType.ClrType, random.Pick(field.EnumType.Values.Skip(1)).Number),
        _ => field.MessageType.Name switch
        {
            nameof(Duration) => TimeSpan.FromSeconds(random.Pick<double>(FieldValues.SecondsOf(field))).ToDuration(),
            nameof(Timestamp) => DateTimeOffset.UnixEpoch.AddYears(random.Pick(1, 200)).ToTimestamp(),
            nameof(Object) => DrawObject(),
            nameof(ObjectReference) => random.PickOrNone(snapshot.Objects.Values)?.Reference()
                ?? Draw(field.MessageType),
            _ => Draw(field.MessageType),
        },
    };
}
