using System.Collections;
using System.Collections.Concurrent;
using Google.Protobuf;
using Google.Protobuf.Reflection;

namespace Microkernel.Model;

/// <summary>
/// Takes the values of secrets out of what leaves the cluster: every field marked <c>sensitive</c>.
/// </summary>
public static class Redaction
{
    private static readonly ConcurrentDictionary<MessageDescriptor, bool> SecretKinds = [];

    /// <summary>Returns a copy without the values of secrets; keys of maps stay, with empty values.</summary>
    public static T WithoutSecrets<T>(T message)
        where T : IMessage<T>
    {
        var copy = ((IDeepCloneable<T>)message).Clone();
        Redact(copy);
        return copy;
    }

    /// <summary>The same for a caller that changes nothing: a kind without secrets is not copied.</summary>
    public static V1.Object ToSend(V1.Object declared) =>
        SecretKinds.GetOrAdd(declared.Spec()!.Descriptor, static kind => HasSecrets(kind, []))
            ? WithoutSecrets(declared)
            : declared;

    private static bool HasSecrets(MessageDescriptor type, HashSet<MessageDescriptor> seen) =>
        seen.Add(type) && type.Fields.InDeclarationOrder().Any(field => FieldAnnotations.Of(field).IsSecret
            || (field.FieldType == FieldType.Message && HasSecrets(field.MessageType, seen)));

    private static void Redact(IMessage message)
    {
        foreach (var field in message.Descriptor.Fields.InDeclarationOrder())
        {
            if (FieldAnnotations.Of(field).IsSecret)
            {
                Empty(message, field);
            }
            else if (field.IsMap)
            {
                if (field.MessageType.FindFieldByName("value").FieldType == FieldType.Message)
                {
                    RedactAll(((IDictionary)field.Accessor.GetValue(message)).Values);
                }
            }
            else if (field.FieldType != FieldType.Message)
            {
                continue;
            }
            else if (field.IsRepeated)
            {
                RedactAll((IEnumerable)field.Accessor.GetValue(message));
            }
            else if (field.Accessor.GetValue(message) is IMessage inner)
            {
                Redact(inner);
            }
        }
    }

    private static void RedactAll(IEnumerable messages)
    {
        foreach (IMessage inner in messages)
        {
            Redact(inner);
        }
    }

    private static void Empty(IMessage message, FieldDescriptor field)
    {
        if (field.IsMap && field.MessageType.FindFieldByName("value").FieldType == FieldType.String)
        {
            var map = (IDictionary)field.Accessor.GetValue(message);
            foreach (var key in map.Keys.Cast<object>().ToList())
            {
                map[key] = string.Empty;
            }
        }
        else
        {
            field.Accessor.Clear(message);
        }
    }
}
