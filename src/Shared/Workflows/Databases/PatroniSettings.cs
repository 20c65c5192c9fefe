namespace Microkernel.Workflows;

/// <summary>What the members of one Patroni cluster have in common. EtcdGateway/Member adds the rest.</summary>
internal sealed record PatroniSettings(
    string Name, List<(string Node, string Address)> Hosts, List<string> Clients, int Port, int GatewayPort,
    int ApiPort)
{
    /// <summary>Tells this database's keys from those that an earlier one of the same name has left.</summary>
    public string Id { get; init; } = "";

    /// <summary>The data that it begins with; null for an empty database.</summary>
    public PostgresOrigin? Origin { get; init; }

    /// <summary>The directory for its backups; empty for none.</summary>
    public string Backup { get; init; } = "";

    /// <summary>The locale of new data, which all its hosts have.</summary>
    public string Locale { get; init; } = PostgresHosts.LocaleDefault;

    /// <summary>Whether the cluster provides the certificate.</summary>
    public bool HasTls => Origin is not { HasCertificate: true };

    public string Prefix => $"/service/{Name}/";

    public static string DataDirectoryOf(string name) => $"/var/lib/postgresql/patroni/{name}";

    public string ToYaml() => $$"""
        # Patroni's settings. Each host adds its name, addresses and passwords, in /run/patroni/{{Name}}.yml.
        microkernel:
          hosts: { {{string.Join(", ", Hosts.Select(host => $"\"{host.Node}\": \"{host.Address}\""))}} }
          port: {{Port}}
          api_port: {{ApiPort}}
          {{string.Join("\n  ", OwnSettings)}}
        scope: "{{Name}}"
        etcd3: { host: "127.0.0.1:{{GatewayPort}}" }
        # The host's watchdog belongs to the cluster.
        watchdog: { mode: "off" }
        # Read only for a new database; afterwards change the File {{Name}}-settings.
        bootstrap:
          initdb: [data-checksums, encoding: UTF8, locale: {{Quoted(Locale)}}]
          dcs:
            # The store of two hosts pauses until a lost host is fenced; the primary waits retry_timeout for it.
            ttl: 45
            retry_timeout: 20
            loop_wait: 2
            # While the store pauses, the primary continues if it reaches every other member.
            failsafe_mode: true
            synchronous_mode: true
            ignore_slots: [type: logical, type: physical]
            postgresql:
              use_pg_rewind: true
              remove_data_directory_on_rewind_failure: true
              parameters: { wal_sender_timeout: 10s, wal_receiver_timeout: 20s }
        postgresql:
          data_dir: {{DataDirectoryOf(Name)}}
          use_unix_socket: true
          use_unix_socket_repl: true
          {{string.Join("\n  ", [.. Section("pg_hba", AccessRules), .. Section("pg_ident", Origin?.UserMaps ?? [])])}}

        """ + Origin?.AddedSettings;

    private IEnumerable<string> OwnSettings => new[]
    {
        $"id: \"{Id}\"",
        HasTls ? "tls: true" : null,
        Origin is null ? null : "existing_data: true",
        Origin?.Version is { } version ? $"version: {Quoted(version)}" : null,
        Origin?.Adopted is var (node, cluster) ? $"adopt: {{ node: \"{node}\", cluster: {Quoted(cluster)} }}" : null,
    }.OfType<string>();

    /// <summary>Existing data keeps the passwords of its roles, so Patroni gets roles of its own there.</summary>
    private IEnumerable<string> AccessRules
    {
        get
        {
            var (replication, rewind) =
                Origin is null ? ("replication", "postgres") : (PostgresOrigin.Replication, PostgresOrigin.Rewind);
            var peers = Hosts
                .Select(host => $"{host.Address}/{(host.Address.Contains(':', StringComparison.Ordinal) ? 128 : 32)}")
                .SelectMany(peer => new[] { $"replication {replication} {peer}", $"all {rewind} {peer}" });
            var clients = Clients.Count == 0 && Origin is null ? ["samenet"] : Clients;
            string[] local = Origin is null ? ["local all all peer"]
                : Origin.AdmitsPostgres ? []
                : ["local all postgres peer"];
            string[] rules =
            [
                .. local,
                $"local replication {replication} scram-sha-256",
                .. peers.Select(rule => $"hostssl {rule} scram-sha-256"),
                .. Origin?.AccessRules ?? [],
                .. clients.Select(network => $"hostssl all all {network} scram-sha-256"),
            ];
            return rules.Distinct();
        }
    }

    private static IEnumerable<string> Section(string name, IEnumerable<string> lines) =>
        lines.Select(line => $"  - {(line.All(IsPlain) ? line : Quoted(line))}").ToList() is [_, ..] items
            ? items.Prepend($"{name}:")
            : [];

    private static bool IsPlain(char sign) =>
        char.IsAsciiLetterOrDigit(sign) || sign is ' ' or '.' or '/' or '-' or '_';

    private static string Quoted(string text) => $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";
}
