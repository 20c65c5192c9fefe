using System.Collections;
using Google.Protobuf;
using Google.Protobuf.Collections;
using Microkernel.Model.Agents;
using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>A configuration in which one object has another name, and all that referred to it still does.</summary>
/// <param name="Objects">The whole configuration afterwards.</param>
/// <param name="Changes">The objects that differ, the renamed one among them.</param>
public sealed record Renaming(IReadOnlyList<V1.Object> Objects, IReadOnlyList<(V1.Object Old, V1.Object New)> Changes)
{
    /// <summary>Renames a Resource, whose agent keeps the name that it knows, or a Group.</summary>
    public static Renaming OfResource(IEnumerable<V1.Object> all, V1.Object subject, string to) =>
        Of(all, subject, to, "Resource", (old, next) =>
        {
            if (old.Title() == subject.Title() && next.Resource is { } resource)
            {
                resource.InstanceName = old.InstanceName() == to ? string.Empty : old.InstanceName();
            }
        });

    /// <summary>Renames a Node: also in rules on <c>#uname</c>, parameters <c>on.NODE.*</c> and host maps.</summary>
    public static Renaming OfNode(
        IReadOnlyCollection<V1.Object> all, V1.Object subject, string to, AgentTraitsTable agents) =>
        Of(all, subject, to, "Node", (_, next) =>
        {
            var from = subject.Name();
            foreach (var test in Messages(next.Spec()!).OfType<AttributeTest>().Where(test => ComparesName(test, from)))
            {
                test.Value = to;
            }

            if (next.Resource is { } resource)
            {
                RenameKeys(resource.Parameters, $"on.{from}.", $"on.{to}.");
                RenameKeys(resource.SecretParameters, $"on.{from}.", $"on.{to}.");
            }

            if (next.FenceDevice is { } device)
            {
                var steps = all.Where(o => o.FencingLevel?.Node == from).SelectMany(o => o.FencingLevel.Devices);
                KeepTarget(device, steps.Where(step => step.Device == next.Name()), from, to, agents);
            }
        });

    private static Renaming Of(
        IEnumerable<V1.Object> all, V1.Object subject, string to, string reference,
        Action<V1.Object, V1.Object> further)
    {
        var pairs = new List<(V1.Object Old, V1.Object New)>();
        foreach (var old in all)
        {
            var next = old.Clone();
            foreach (var message in Messages(next.Spec()!))
            {
                RenameReferences(message, reference, subject.Name(), to);
            }

            // A ban's name says what it bans, and the next ban with that name would replace it.
            next.Metadata.Name = old.Title() == subject.Title() ? to
                : old.Location is { } ban && old.Name() == BanName(ban) ? BanName(next.Location)
                : old.Name();
            further(old, next);
            pairs.Add((old, next));
        }

        return new Renaming([.. pairs.Select(pair => pair.New)], pairs.FindAll(pair => !pair.Old.Equals(pair.New)));

        static string BanName(LocationSpec ban) => $"cli-ban-{ban.Resource}-on-{ban.Node}";
    }

    /// <summary>
    /// A device that goes by the node's name still calls the plug or the virtual machine by the old one.
    /// </summary>
    private static void KeepTarget(
        FenceDeviceSpec device, IEnumerable<FencingStep> steps, string from, string to, AgentTraitsTable agents)
    {
        if (device.HostMap.TryGetValue(from, out var port))
        {
            device.HostMap.Remove(from);
            device.HostMap[to] = port;
        }
        else if (steps.Any(step =>
            FenceTarget.Of(device, step, from, agents)?.Identity != FenceTarget.Of(device, step, to, agents)?.Identity))
        {
            device.HostMap[to] = from;
        }
    }

    private static bool ComparesName(AttributeTest test, string name) =>
        test is { Attribute: "#uname", ValueSource: AttributeValueSource.Unspecified or AttributeValueSource.Literal }
        && test.Value.Equals(name, StringComparison.OrdinalIgnoreCase);

    private static void RenameKeys<T>(MapField<string, T> map, string from, string to)
    {
        foreach (var (key, value) in map.Where(pair => pair.Key.StartsWith(from, StringComparison.Ordinal)).ToList())
        {
            map.Remove(key);
            map[to + key[from.Length..]] = value;
        }
    }

    private static void RenameReferences(IMessage message, string reference, string from, string to)
    {
        foreach (var field in message.Descriptor.Fields.InDeclarationOrder()
            .Where(field => FieldAnnotations.Of(field).Reference == reference))
        {
            switch (field.Accessor.GetValue(message))
            {
                case string name when name == from:
                    field.Accessor.SetValue(message, to);
                    break;
                case RepeatedField<string> names when names.IndexOf(from) is >= 0 and var index:
                    names[index] = to;
                    break;
            }
        }
    }

    /// <summary>A message and all within it.</summary>
    private static IEnumerable<IMessage> Messages(IMessage message) => message.Descriptor.Fields.InDeclarationOrder()
        .SelectMany(field => field.Accessor.GetValue(message) switch
        {
            IMessage inner => [inner],
            IList items => items.OfType<IMessage>(),
            _ => [],
        })
        .SelectMany(Messages).Prepend(message);
}
