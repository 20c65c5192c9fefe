using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The objects that declare a guest.</summary>
public static class GuestObjects
{
    public const string Agent = Defaults.GuestAgent;

    /// <summary>Name of the clone that all guests share.</summary>
    public const string Host = "libvirt";

    public static string SecretOf(string guest) => $"{guest}-cloud-init";

    /// <summary>Returns the parameters for cloud-init's network; those that are not given are empty.</summary>
    public static Dictionary<string, string> Network(GuestNetwork? network) => new()
    {
        ["address"] = network?.Address ?? "",
        ["gateway"] = network?.Gateway ?? "",
        ["dns"] = string.Join(',', network?.Dns ?? []),
        ["vlan"] = network is { HasVlan: true } ? $"{network.Vlan}" : "",
        ["network-config"] = network?.Config ?? "",
    };

    /// <summary>Returns the parameters of a guest's volume.</summary>
    public static Dictionary<string, string> Disk(string pool, string size) =>
        new() { ["pool"] = pool, ["size"] = size, ["promoted-by"] = "guest" };

    public static V1.Object[] Guest(string name, Dictionary<string, string> parameters)
    {
        var guest = StorageObjects.Resource(name, Agent, parameters);
        guest.Resource.AllowMigrate = true;
        var uses = GuestVolumes.Of(guest).SelectMany(one => Uses(name, one));
        return [guest, .. StorageObjects.Needs(name, Host), .. uses];
    }

    /// <summary>Returns what is missing for the nodes to be hosts of guests.</summary>
    public static IEnumerable<V1.Object> Hosts(IReadOnlyList<V1.Object> all, IEnumerable<string> nodes)
    {
        var host = StorageObjects.Resource(Host, "libvirt:host", []);
        host.Resource.Clone_ = new CloneSpec();
        return nodes.Select(node => StorageObjects.OnlyOn(Host, node)).Prepend(host)
            .Where(made => !all.Any(o => o.Name() == made.Name() && o.Resource?.Agent == made.Resource?.Agent));
    }

    /// <summary>Keeps a guest on the nodes whose copy of a volume may be promoted.</summary>
    public static V1.Object[] Uses(string guest, string volume)
    {
        var test = new AttributeTest { Attribute = $"promotion:{volume}", Comparison = AttributeComparison.NotDefined };
        var rule = new LocationRule
        {
            Score = -Scores.Infinity,
            When = new Rule { Terms = { new RuleTerm { Attribute = test } } },
        };
        return
        [
            .. StorageObjects.Needs(guest, volume),
            new()
            {
                Metadata = new() { Name = $"{guest}-needs-good-copy-of-{volume}" },
                Location = new LocationSpec { Resource = guest, Rules = { rule } },
            },
        ];
    }

    /// <summary>Returns the two nodes that all volumes of a guest are on.</summary>
    /// <exception cref="MistakeException">Their pools are on different nodes.</exception>
    public static IReadOnlyList<string> NodesOf(Storage storage, IEnumerable<string> pools, string field)
    {
        var all = pools.Select(pool => storage.PoolNamed(pool, field)).ToList();
        return all.Find(pool => !pool.Nodes.SequenceEqual(all[0].Nodes)) is { } odd
            ? throw Mistakes.Invalid(field, odd.Name, $"a pool on {string.Join(" and ", all[0].Nodes)}")
            : all[0].Nodes;
    }
}
