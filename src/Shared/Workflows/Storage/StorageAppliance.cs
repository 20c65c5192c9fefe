using Google.Protobuf.WellKnownTypes;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Workflows;

/// <summary>The objects of a storage appliance.</summary>
/// <param name="Name">Name of the group; those of all other objects begin with it.</param>
/// <param name="Hosts">Each node with its disk, and the address at which it exports that.</param>
/// <param name="Address">What clients use.</param>
/// <param name="PrefixLength">Of that address's network; null: as the host has it.</param>
/// <param name="Clients">Who may use it: NFS clients, or names of initiators.</param>
/// <param name="Directory">Where the file system for NFS is mounted; null for an iSCSI target.</param>
/// <param name="Password">With which the hosts log in to each other's disks.</param>
internal sealed record StorageAppliance(
    string Name, IReadOnlyList<(string Node, string Disk, string Portal)> Hosts, string Address, string? PrefixLength,
    string Clients, string? Directory, string Password)
{
    private const string User = "legs";

    /// <summary>A start that was refused is tried again after this.</summary>
    private static readonly Duration Retry = Duration.FromTimeSpan(TimeSpan.FromSeconds(30));

    private string Device => $"/dev/md_{Name}";

    private bool IsMirror => Hosts.Count == 2;

    public IReadOnlyList<Object> Objects()
    {
        Object[] members = [Array(), .. Service()];
        return
        [
            StorageObjects.Secret($"{Name}-legs", "password", Password),
            .. Hosts.SelectMany(host => Leg(host.Node, host.Disk, host.Portal)),
            .. members,
            new() { Metadata = Named(Name), Group = new GroupSpec { Members = { members.Select(o => o.Name()) } } },
        ];
    }

    private static ObjectMeta Named(string name) => new() { Name = name };

    private static string Port(string address) => address.Contains(':') ? $"[{address}]:3260" : $"{address}:3260";

    private string Iqn(string suffix) => $"iqn.2026-01.invalid.microkernel:{Name}{suffix}".ToLowerInvariant();

    private Object Resource(string suffix, string agent, params IEnumerable<(string Name, string Value)> parameters) =>
        new()
        {
            Metadata = Named($"{Name}-{suffix}"),
            Resource = new ResourceSpec
            {
                Agent = agent,
                Parameters = { parameters.ToDictionary() },
                FailureTimeout = Retry,
            },
        };

    private Object[] Leg(string node, string disk, string portal)
    {
        var target = Resource(
            $"disk-{node}", "iscsi:target", ("iqn", Iqn($".{node}")), ("portals", Port(portal)), ("lun.1.device", disk),
            ("user", User));
        // It goes down with its host, which neither a drill nor the status is to count against the cluster.
        target.Metadata.Annotations[StatusAnnotations.Optional] = "true";
        target.Metadata.Annotations["drill/ignore"] = "all";
        var session = Resource(
            $"leg-{node}", "iscsi:session", ("target", Iqn($".{node}")), ("portals", Port(portal)), ("user", User),
            ("optional", "true"), ("login-timeout", "10s"), ("login-retries", "1"), ("noop-interval", "2s"),
            ("noop-timeout", "5s"), ("replacement-timeout", "10s"));
        session.Resource.Clone_ = new CloneSpec();
        var password = new SecretReference { Secret = $"{Name}-legs", Key = "password" };
        target.Resource.SecretParameters["password"] = session.Resource.SecretParameters["password"] = password;
        var (own, leg) = (target.Name(), session.Name());
        var there = new LocationSpec
        {
            Resource = own,
            Node = node,
            Score = Scores.Infinity,
            Discovery = ResourceDiscovery.Exclusive,
        };
        return
        [
            target,
            session,
            new() { Metadata = Named($"{own}-stays"), Location = there },
            new()
            {
                Metadata = Named($"{own}-then-leg"),
                Order = new OrderSpec { First = own, Then = leg, Kind = OrderKind.Optional },
            },
            new() { Metadata = Named($"{leg}-then-array"), Order = new OrderSpec { First = leg, Then = Name } },
            new()
            {
                Metadata = Named($"{Name}-with-leg-{node}"),
                Colocation = new ColocationSpec { Resource = Name, With = leg, Score = Scores.Infinity },
            },
        ];
    }

    private Object Array() => Resource(
        "array", "md:array",
        [
            ("device", Device), ("level", IsMirror ? "1" : "5"), ("initialize", "if-empty"),
            ("file-system", Directory is null ? "none" : "ext4"),
            .. Hosts.Select(host => ($"on.{host.Node}.leg", Iqn($".{host.Node}"))),
        ]);

    private Object[] Service()
    {
        var address = Resource("ip", "ocf:heartbeat:IPaddr2", ("ip", Address));
        if (PrefixLength is not null)
        {
            address.Resource.Parameters["cidr_netmask"] = PrefixLength;
        }

        if (Directory is null)
        {
            return
            [
                address,
                Resource(
                    "target", "iscsi:target", ("iqn", Iqn("")), ("portals", Port(Address)), ("lun.1.device", Device),
                    ("initiators", Clients)),
            ];
        }

        // Blocks that were being written when a RAID 5 lost a leg may hold anything; the journal writes them again.
        return
        [
            Resource(
                "files", "ocf:heartbeat:Filesystem", ("device", Device), ("directory", Directory), ("fstype", "ext4"),
                ("options", IsMirror ? "defaults" : "data=journal")),
            Resource(
                "export", VolumeExport.NfsAgent, ("directory", Directory), ("clients", Clients), ("scope", Address)),
            address,
        ];
    }
}
