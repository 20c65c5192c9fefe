using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Attributes;

/// <summary>
/// Delays an attribute change until the other nodes have had time to see the same, so that resources do not flee from
/// the node that first notices a dead gateway.
/// </summary>
/// <remarks>For one leader's loop: not thread-safe. A new leader begins with what the store says.</remarks>
internal sealed class AttributeDampening
{
    private readonly Dictionary<string, (TimeSpan Until, Dictionary<string, string> Values)> _held = [];
    private Dictionary<string, Dictionary<string, string>>? _counted;
    private object? _objects;

    /// <summary>Whether a change is held back now.</summary>
    public bool IsHolding => _held.Count > 0;

    /// <summary>The values that count now, by node.</summary>
    public Dictionary<string, Dictionary<string, string>> Settle(ClusterSnapshot snapshot, TimeSpan uptime)
    {
        var isEdited = !ReferenceEquals(_objects, snapshot.Objects);
        _objects = snapshot.Objects;
        var reported = NodeAttributes.Reported(snapshot);
        var all = reported
            .SelectMany(node => node.Select(attribute => (Node: node.Key, attribute.Name, attribute.Record)))
            .ToLookup(attribute => attribute.Name);
        var counted = new Dictionary<string, Dictionary<string, string>>();
        foreach (var attribute in all)
        {
            var values = attribute.ToDictionary(one => one.Node, one => one.Record.Value);
            // An edit was admitted with the reported values. Without any, a rule in it could stop a service.
            var isFirst = _counted?.GetValueOrDefault(attribute.Key) is not { Count: > 0 };
            var dampening = isEdited && isFirst ? TimeSpan.Zero : Dampening(attribute.Select(one => one.Record));
            counted[attribute.Key] = HeldBack(attribute.Key, values, dampening, uptime) ?? values;
        }
        _counted = counted;
        return counted
            .SelectMany(attribute => attribute.Value.Select(one => (Node: one.Key, Name: attribute.Key, one.Value)))
            .GroupBy(one => one.Node)
            .ToDictionary(node => node.Key, node => node.ToDictionary(one => one.Name, one => one.Value));
    }

    private static TimeSpan Dampening(IEnumerable<AttributeRecord> records) =>
        records.Max(record => record.Dampening?.ToTimeSpan() ?? TimeSpan.Zero);

    /// <summary>The values of before, as long as a change is young; null when those of now count.</summary>
    private Dictionary<string, string>? HeldBack(
        string name, Dictionary<string, string> values, TimeSpan dampening, TimeSpan uptime)
    {
        var before = _counted?.GetValueOrDefault(name) ?? [];
        if (_counted is null || dampening == TimeSpan.Zero || IsSame(before, values))
        {
            _held.Remove(name);
            return null;
        }
        if (!_held.TryGetValue(name, out var held))
        {
            held = (uptime + dampening, before);
            _held[name] = held;
        }

        if (uptime < held.Until)
        {
            return held.Values;
        }

        _held.Remove(name);
        return null;
    }

    private static bool IsSame(Dictionary<string, string> one, Dictionary<string, string> other) =>
        one.Count == other.Count && one.All(pair => other.TryGetValue(pair.Key, out var value) && value == pair.Value);
}
