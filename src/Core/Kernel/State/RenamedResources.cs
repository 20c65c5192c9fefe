using System.Collections.Immutable;
using Microkernel.Model;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.State;

/// <summary>
/// Translates between the name that a resource is declared with and its instance name, by which agents, drivers and
/// records know it. No instance name is another resource's name, so each direction leaves a name alone that it has
/// translated already.
/// </summary>
internal sealed class RenamedResources
{
    private readonly Dictionary<string, string> _instanceNames = [];
    private readonly Dictionary<string, string> _names = [];

    public RenamedResources(IEnumerable<Object> objects)
    {
        foreach (var resource in objects.Where(found => found.InstanceName() != found.Name()))
        {
            _instanceNames[resource.Name()] = resource.InstanceName();
            _names[resource.InstanceName()] = resource.Name();
        }
    }

    public bool IsEmpty => _names.Count == 0;

    /// <summary>The name that agents know; the number of an instance stays.</summary>
    public string InstanceNameOf(string name) => Translate(_instanceNames, name);

    /// <summary>The declared name; the number of an instance stays.</summary>
    public string NameOf(string instance) => Translate(_names, instance);

    public IReadOnlyList<string> NamesOf(IReadOnlyList<string> instances) =>
        _names.Count == 0 ? instances : [.. instances.Select(NameOf)];

    /// <summary>Whether a record is of a deleted resource whose name a renamed one has taken.</summary>
    public bool IsLeftOver(string instance) =>
        _names.Count > 0 && _instanceNames.ContainsKey(InstanceNames.ResourceOf(instance));

    /// <summary>A node's records as they are stored, by declared names.</summary>
    public ImmutableDictionary<string, T> ByName<T>(ImmutableDictionary<string, T> stored)
    {
        var affected = stored.Keys.Where(instance => IsLeftOver(instance) || NameOf(instance) != instance).ToList();
        return stored.RemoveRange(affected)
            .SetItems(affected.Where(instance => !IsLeftOver(instance)).ToDictionary(NameOf, one => stored[one]));
    }

    private static string Translate(Dictionary<string, string> names, string name)
    {
        var resource = names.Count > 0 ? InstanceNames.ResourceOf(name) : name;
        return names.TryGetValue(resource, out var other) ? other + name[resource.Length..] : name;
    }
}
