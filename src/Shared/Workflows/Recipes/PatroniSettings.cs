namespace Microkernel.Workflows.Recipes;

/// <summary>What the members of one Patroni cluster have in common. packaging/patroni adds the rest.</summary>
internal sealed record PatroniSettings(
    string Name, List<(string Node, string Address)> Hosts, List<string> Clients, int Port, int GatewayPort,
    int ApiPort)
{
    public string Prefix => $"/service/{Name}/";

    public static string DataDirectoryOf(string name) => $"/var/lib/postgresql/patroni/{name}";

    public string ToYaml() => $$"""
        # Patroni's settings. Each host adds its name, addresses and passwords, in /run/patroni/{{Name}}.yml.
        microkernel:
          hosts: { {{string.Join(", ", Hosts.Select(host => $"\"{host.Node}\": \"{host.Address}\""))}} }
          port: {{Port}}
          api_port: {{ApiPort}}
        scope: "{{Name}}"
        etcd3: { host: "127.0.0.1:{{GatewayPort}}" }
        # The host's watchdog belongs to the cluster.
        watchdog: { mode: "off" }
        # Read only for a new database; afterwards use patronictl edit-config.
        bootstrap:
          initdb: [data-checksums, encoding: UTF8]
          dcs:
            # The store of two hosts pauses until a lost host is fenced; the primary waits retry_timeout for it.
            ttl: 45
            retry_timeout: 20
            loop_wait: 2
            # While the store pauses, the primary continues if it reaches every other member.
            failsafe_mode: true
            synchronous_mode: true
            postgresql:
              use_pg_rewind: true
              remove_data_directory_on_rewind_failure: true
              parameters: { wal_sender_timeout: 10s, wal_receiver_timeout: 20s }
        postgresql:
          data_dir: {{DataDirectoryOf(Name)}}
          use_unix_socket: true
          use_unix_socket_repl: true
          pg_hba:
            - local all all peer
            - local replication replication scram-sha-256
        {{string.Join('\n', AccessRules.Select(rule => $"    - host {rule} scram-sha-256"))}}

        """;

    /// <summary>pg_rewind connects as the superuser.</summary>
    private IEnumerable<string> AccessRules => Hosts
        .Select(host => $"{host.Address}/{(host.Address.Contains(':', StringComparison.Ordinal) ? 128 : 32)}")
        .SelectMany(peer => new[] { $"replication replication {peer}", $"all postgres {peer}" })
        .Concat(Clients.Select(network => $"all all {network}"));
}
