using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The recipe for an address that follows a healthy host, as keepalived gives it.</summary>
public static class NewAddress
{
    public const int CheckIntervalSeconds = 2, CheckTimeoutSeconds = 5;

    /// <summary>Label of all objects that belong to one address; its value is the name.</summary>
    private const string Label = "address";

    private const int PreferenceScore = 100;
    private const int InterfaceLengthMax = 15;

    internal static List<V1.Object> Expand(AddressRecipe recipe, IReadOnlyList<V1.Object> all)
    {
        var name = recipe.Name;
        var address = ReadAddress(recipe.Address);
        List<V1.Object> objects = [new() { Metadata = Named(name), Resource = address }];
        if (recipe.HasCheck)
        {
            objects.AddRange(CommandCheck(name, recipe.Check));
        }

        if (recipe.HasInterface)
        {
            address.Parameters["nic"] = recipe.Interface;
            objects.AddRange(LinkCheck(name, recipe.Interface));
        }

        if (recipe.HasPrefer)
        {
            // The cluster's stickiness could outweigh the preference.
            address.Stickiness = 1;
            objects.Add(Preference(name, recipe.Prefer, all));
        }

        foreach (var made in objects)
        {
            NewNames.Require(all, made.SpecCase, made.Name());
            made.Metadata.Labels[Label] = name;
        }

        return objects;
    }

    internal static ResourceSpec ReadAddress(string text)
    {
        var (ip, prefix) = RecipeAddresses.OfService(text);
        var spec = new ResourceSpec { Agent = "ocf:heartbeat:IPaddr2", Parameters = { ["ip"] = ip.ToString() } };
        if (prefix is not null)
        {
            spec.Parameters["cidr_netmask"] = prefix;
        }

        return spec;
    }

    private static V1.Object[] CommandCheck(string name, string command)
    {
        if (string.IsNullOrWhiteSpace(command))
        {
            throw Mistakes.Invalid("check", command, "a shell command, such as 'pidof haproxy'");
        }

        var check = $"{name}-check";
        var clone = HostCheck.OfCommand(command, CheckIntervalSeconds, CheckTimeoutSeconds);
        return Tie(name, check, clone, HostCheck.Requirement(name, check));
    }

    private static V1.Object[] LinkCheck(string name, string link)
    {
        if (link.Length is 0 or > InterfaceLengthMax || link.Any(sign => sign is '/' or ':' or <= ' '))
        {
            throw Mistakes.Invalid("interface", link, "the name of an interface, such as eth0");
        }

        var check = $"{name}-link";
        return Tie(name, check, HostCheck.OfLink(link), HostCheck.Preference(name, check, HostCheck.PassedScore));
    }

    /// <summary>Returns a check, and the constraints that keep the address from the nodes where it fails.</summary>
    private static V1.Object[] Tie(string name, string check, ResourceSpec clone, LocationSpec location) =>
    [
        new() { Metadata = Named(check), Resource = clone },
        new() { Metadata = Named($"{check}-passes"), Location = location },
        new() { Metadata = Named($"{check}-first"), Order = HostCheck.Before(check, name) },
    ];

    private static V1.Object Preference(string name, string node, IEnumerable<V1.Object> all)
    {
        var nodes = RecipeHosts.Members(all);
        if (!nodes.Contains(node))
        {
            throw Mistakes.Invalid("prefer", node, $"one of {string.Join(", ", nodes)}");
        }

        var location = new LocationSpec { Resource = name, Node = node, Score = PreferenceScore };
        return new() { Metadata = Named($"{name}-preferred"), Location = location };
    }

    private static ObjectMeta Named(string name) => new() { Name = name };
}
