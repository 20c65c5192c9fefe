using System.Net;
using Microkernel.Model;

namespace Microkernel.Workflows;

/// <summary>The objects that serve a volume to clients, at an address that moves with it.</summary>
public sealed record VolumeExport(string Volume, IPAddress Address, string? PrefixLength)
{
    public const string NfsAgent = "ocf:microkernel:nfs";
    public const int IscsiPort = 3260;

    /// <exception cref="MistakeException">The address is missing or malformed.</exception>
    public static VolumeExport At(string volume, string? address)
    {
        var (parsed, prefix) = RecipeAddresses.OfService(address);
        return new(volume, parsed, prefix);
    }

    /// <exception cref="MistakeException">A resource uses the hosts' NFS server.</exception>
    public static void RequireFreeNfsServer(IEnumerable<V1.Object> all, string field)
    {
        var other = all.FirstOrDefault(
            one => one.Resource?.Agent is NfsAgent or "ocf:heartbeat:exportfs" or "ocf:heartbeat:nfsserver");
        if (other is not null)
        {
            throw Mistakes.Refused(
                field, $"{other.Name()} already uses the hosts' NFS server",
                "A host has only one. Put the files into a directory of that export.");
        }
    }

    /// <summary>The address comes last, so that no client reaches a server that is not ready.</summary>
    public V1.Object[] Nfs(string directory, string clients) => Chain(
        StorageObjects.Mount(Volume, directory)[0],
        StorageObjects.Resource(
            $"{Volume}-nfs", NfsAgent,
            new() { ["directory"] = directory, ["clients"] = clients, ["scope"] = $"{Address}" }),
        AddressResource());

    public V1.Object[] Iscsi(string initiators) => Chain(
        AddressResource(),
        StorageObjects.Resource($"{Volume}-target", "iscsi:target", new()
        {
            ["iqn"] = $"iqn.2026-01.invalid.microkernel:{Volume}".ToLowerInvariant(),
            ["portals"] = $"{new IPEndPoint(Address, IscsiPort)}",
            ["lun.1.device"] = $"/dev/microkernel/{Volume}",
            ["initiators"] = initiators,
        }));

    private V1.Object[] Chain(params V1.Object[] members) =>
    [
        .. members,
        .. StorageObjects.Needs(members[0].Name(), Volume, isPromoted: true),
        .. members.Skip(1).Zip(members).SelectMany(pair => StorageObjects.Needs(pair.First.Name(), pair.Second.Name())),
    ];

    private V1.Object AddressResource()
    {
        var address = StorageObjects.Resource($"{Volume}-ip", "ocf:heartbeat:IPaddr2", new() { ["ip"] = $"{Address}" });
        if (PrefixLength is not null)
        {
            address.Resource.Parameters["cidr_netmask"] = PrefixLength;
        }

        return address;
    }
}
