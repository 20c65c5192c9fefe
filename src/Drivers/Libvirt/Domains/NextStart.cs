using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>The parameters next.X, which replace X when a guest next starts. Pure.</summary>
internal static class NextStart
{
    private const string Prefix = "next.";

    public static IReadOnlyList<string> Names { get; } =
    [
        "memory", "cpus", "cpu-model", "machine", "profile", "accelerator", "bridges", "mac-addresses", "ssh-keys",
        "address", "gateway", "dns", "vlan", "network-config", "instance-id", "sleep", "generation-id", "disk-buses",
        "card-models",
    ];

    /// <exception cref="AgentArgumentException">A parameter cannot wait.</exception>
    public static AgentParameters Merge(AgentParameters given)
    {
        var merged = given.Values.Where(one => !IsNext(one.Key)).ToDictionary();
        foreach (var (name, value) in given.Values.Where(one => IsNext(one.Key)))
        {
            merged[name[Prefix.Length..]] = Names.Contains(name[Prefix.Length..])
                ? value
                : throw new AgentArgumentException(
                    $"parameters[\"{name}\"]", $"only these can wait for a start: {string.Join(", ", Names)}");
        }

        return WithSecretsOf(given, merged);
    }

    /// <summary>A guest never runs without one of its disks.</summary>
    public static AgentParameters WithoutReloadable(AgentParameters given)
    {
        var reloadable = LibvirtCatalogue.Domain.Parameters.Where(one => one.Reloadable).Select(one => one.Name)
            .Except(["added-volumes"]);
        return WithSecretsOf(
            given, given.Values.Where(one => !IsNext(one.Key)).ExceptBy(reloadable, one => one.Key).ToDictionary());
    }

    private static bool IsNext(string name) => name.StartsWith(Prefix, StringComparison.Ordinal);

    private static AgentParameters WithSecretsOf(AgentParameters given, Dictionary<string, string> values)
    {
        var bySecrecy = values.ToLookup(one => given.IsSecret(one.Key) || given.IsSecret(Prefix + one.Key));
        return new(bySecrecy[false].ToDictionary(), bySecrecy[true].ToDictionary());
    }
}
