using Google.Protobuf.WellKnownTypes;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows.Volumes;

namespace Microkernel.Workflows.Recipes;

/// <summary>The objects that declare a database. Its gateway has its name, so that a move names the database.</summary>
internal static class PostgresObjects
{
    public const string GatewayAgent = "etcd:gateway", PortLabel = "postgres-port";

    private static readonly string[] Passwords = ["store", "api", "superuser", "replication"];

    public static List<V1.Object> Of(PatroniSettings settings, ResourceSpec address, Func<string> newPassword)
    {
        var name = settings.Name;
        var files = Files(settings);
        var patroni = StorageObjects.Resource($"{name}-patroni", $"systemd:microkernel-patroni@{name}", []);
        patroni.Resource.Clone_ = new();
        patroni.Resource.Files.Add(files.Select(file => file.Name()));
        var ip = new V1.Object { Metadata = new() { Name = $"{name}-ip" }, Resource = address };
        var follows = StorageObjects.Needs(ip.Name(), name, isPromoted: true);
        follows.Single(o => o.Order is not null).Order.Symmetrical = false;
        var secret = new SecretSpec { Values = { Passwords.ToDictionary(key => key, _ => newPassword()) } };
        List<V1.Object> objects =
        [
            .. files, Gateway(settings), patroni, ip,
            .. settings.Hosts.Select(host => StorageObjects.OnlyOn(name, host.Node)),
            .. StorageObjects.Needs(patroni.Name(), name), .. follows,
            Outlasts(patroni.Name(), name), Outlasts(ip.Name(), name),
        ];
        objects.ForEach(made => made.Metadata.Labels["postgres"] = name);
        return [new() { Metadata = new() { Name = SecretOf(name) }, Secret = secret }, .. objects];
    }

    private static string SecretOf(string name) => $"{name}-passwords";

    private static V1.Object Gateway(PatroniSettings settings)
    {
        var gateway = StorageObjects.Resource(settings.Name, GatewayAgent, new()
        {
            ["user"] = "patroni",
            ["prefix"] = settings.Prefix,
            ["leader-key"] = $"{settings.Prefix}leader",
            ["port"] = $"{settings.GatewayPort}",
        });
        gateway.Metadata.Labels[PortLabel] = $"{settings.Port}";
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
        return
        [
            File("patroni", new() { Path = $"{folder}/patroni.yml", Text = settings.ToYaml() }),
            .. Passwords.Select(key => File($"{key}-password", new()
            {
                Path = $"{folder}/{key}-password",
                Secret = new() { Secret = SecretOf(settings.Name), Key = key },
            })),
        ];

        V1.Object File(string suffix, FileSpec spec) =>
            new() { Metadata = new() { Name = $"{settings.Name}-{suffix}" }, File = spec };
    }

    /// <summary>The demotion is the switchover, and clients are served while Patroni prepares it.</summary>
    private static V1.Object Outlasts(string resource, string gateway) => new()
    {
        Metadata = new() { Name = $"{resource}-outlasts-switchover" },
        Order = new()
        {
            First = gateway,
            FirstAction = OrderAction.Demote,
            Then = resource,
            ThenAction = OrderAction.Stop,
            Kind = OrderKind.Optional,
            Symmetrical = false,
        },
    };
}
