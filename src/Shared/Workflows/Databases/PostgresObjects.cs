using Google.Protobuf.WellKnownTypes;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The objects that declare a database. Its gateway has its name, so that a move names the database.</summary>
public static class PostgresObjects
{
    private static readonly string[] Passwords = ["store", "api", "superuser", "replication"];

    internal static List<V1.Object> Of(PatroniSettings settings, ResourceSpec address, Func<string> newPassword)
    {
        var name = settings.Name;
        var backups = settings.Backup.Length > 0 ? PostgresBackups.Of(name, settings.Backup, $"{settings.Port}") : [];
        var files = Files(settings);
        var patroni = StorageObjects.Resource($"{name}-patroni", $"systemd:microkernel-patroni@{name}", []);
        patroni.Resource.Clone_ = new();
        patroni.Resource.Files.Add(files.Concat(backups).Where(one => one.File is not null).Select(one => one.Name()));
        patroni.Metadata.Annotations["files/reloads"] = "true";
        var ip = new V1.Object { Metadata = new() { Name = $"{name}-ip" }, Resource = address };
        var secret = new SecretSpec { Values = { Passwords.ToDictionary(key => key, _ => newPassword()) } };
        List<V1.Object> objects =
        [
            .. files, Gateway(settings), patroni, ip,
            .. settings.Hosts.Select(host => StorageObjects.OnlyOn(name, host.Node)),
            .. settings.Hosts.Select(host => StorageObjects.OnlyOn(patroni.Name(), host.Node)),
            .. Constraints(name, patroni.Name(), ip.Name()),
            .. backups,
        ];
        objects.ForEach(made => made.Metadata.Labels[Databases.Label] = name);
        if (settings.HasTls)
        {
            var pem = PostgresCertificate.Create(name, address.Parameters["ip"], DateTimeOffset.UtcNow);
            var tls = new SecretSpec { Values = { ["pem"] = pem } };
            objects.Insert(0, new() { Metadata = new() { Name = TlsOf(name) }, Secret = tls });
        }

        return [new() { Metadata = new() { Name = SecretOf(name) }, Secret = secret }, .. objects];
    }

    /// <summary>Returns the objects of an existing database, with the Secrets that its Files use.</summary>
    public static List<V1.Object> Find(string name, IReadOnlyList<V1.Object> all) =>
    [
        .. all.Where(one => one.Metadata.Labels.GetValueOrDefault(Databases.Label) == name
            || (one.Secret is not null && (one.Name() == SecretOf(name) || one.Name() == TlsOf(name)))),
    ];

    internal static List<string> HostsOf(string name, IEnumerable<V1.Object> parts) =>
    [
        .. from one in parts
           where one.Location is { Discovery: ResourceDiscovery.Exclusive } && one.Location.Resource == name
           select one.Location.Node,
    ];

    internal static string TlsOf(string name) => $"{name}-tls";

    private static string SecretOf(string name) => $"{name}-passwords";

    private static V1.Object Gateway(PatroniSettings settings)
    {
        var gateway = StorageObjects.Resource(settings.Name, Databases.GatewayAgent, new()
        {
            ["user"] = "patroni",
            ["prefix"] = settings.Prefix,
            ["leader-key"] = $"{settings.Prefix}leader",
            ["port"] = $"{settings.GatewayPort}",
        });
        gateway.Metadata.Labels[Databases.PortLabel] = $"{settings.Port}";
        var spec = gateway.Resource;
        spec.SecretParameters["password"] = new() { Secret = SecretOf(settings.Name), Key = "store" };
        // With notifications, a demotion knows the successor.
        spec.Clone_ = new() { Notify = true, Promotable = new() };
        // A monitor brings a changed password, and a refused switchover is no reason to restart the replica.
        spec.Operations.Add(
        [
            new() { Operation = Operation.Monitor, Interval = new Duration { Seconds = 2 } },
            new() { Operation = Operation.Promote, OnFail = OnFail.Demote },
        ]);
        return gateway;
    }

    private static List<V1.Object> Files(PatroniSettings settings)
    {
        var folder = $"/etc/microkernel/patroni/{settings.Name}";
        List<V1.Object> files =
        [
            File("patroni", new() { Path = $"{folder}/patroni.yml", Text = settings.ToYaml() }),
            .. Passwords.Select(key => File($"{key}-password", new()
            {
                Path = $"{folder}/{key}-password",
                Secret = new() { Secret = SecretOf(settings.Name), Key = key },
            })),
        ];
        if (settings.HasTls)
        {
            var pem = new SecretReference { Secret = TlsOf(settings.Name), Key = "pem" };
            files.Add(File("tls", new() { Path = $"{folder}/tls.pem", Secret = pem }));
        }

        return files;

        V1.Object File(string suffix, FileSpec spec) =>
            new() { Metadata = new() { Name = $"{settings.Name}-{suffix}" }, File = spec };
    }

    /// <summary>
    /// The demotion is the switchover. Clients are served while Patroni prepares it, and the address moves before the
    /// former primary's Patroni stops, which takes seconds.
    /// </summary>
    private static V1.Object[] Constraints(string gateway, string patroni, string ip) =>
    [
        Together(new() { Resource = gateway, ResourceRole = Role.Promoted, With = patroni }),
        Together(new() { Resource = ip, With = gateway, WithRole = Role.Promoted }),
        Order($"{patroni}-after-gateway", new() { First = gateway, Then = patroni }),
        Order($"{ip}-after-gateway", new() { First = gateway, Then = ip, Kind = OrderKind.Optional }),
        Order($"{ip}-after-promotion", OneWay(OrderAction.Promote, gateway, OrderAction.Start, ip)),
        Order($"{ip}-outlasts-switchover", Outlasts(ip, gateway)),
        Order($"{patroni}-outlasts-switchover", Outlasts(patroni, gateway)),
        Order($"{patroni}-outlasts-move", OneWay(OrderAction.Start, ip, OrderAction.Stop, patroni)),
    ];

    private static V1.Object Together(ColocationSpec spec) => new()
    {
        Metadata = new() { Name = $"{spec.Resource}-with-primary" },
        Colocation = new(spec) { Score = Scores.Infinity },
    };

    private static V1.Object Order(string name, OrderSpec spec) =>
        new() { Metadata = new() { Name = name }, Order = spec };

    private static OrderSpec Outlasts(string resource, string gateway) =>
        new(OneWay(OrderAction.Demote, gateway, OrderAction.Stop, resource)) { Kind = OrderKind.Optional };

    private static OrderSpec OneWay(OrderAction firstAction, string first, OrderAction thenAction, string then) =>
        new() { FirstAction = firstAction, First = first, ThenAction = thenAction, Then = then, Symmetrical = false };
}
