using System.Globalization;
using System.Net;
using Microkernel.Api.Configuration;
using Microkernel.Kernel.Configuration;
using Microkernel.Model;
using Microkernel.Model.Yaml;
using Microkernel.Security.Bootstrap;
using Microkernel.Store.Backups;
using Microkernel.Store.External;

namespace Microkernel.Core.Configuration;

/// <summary>One setting of the core: in the file by its name, as flag <c>--name</c>, and as MICROKERNEL_NAME.</summary>
/// <param name="Name">Words with dashes.</param>
/// <param name="Description">For <c>--help</c>.</param>
/// <param name="Default">What holds when nobody says otherwise; null where it must be said.</param>
/// <param name="Set">Reads a value; throws <see cref="FormatException"/> saying what was expected.</param>
public sealed record CoreSetting(string Name, string Description, string? Default, Action<CoreOptions, string> Set)
{
    /// <summary>Name of the environment variable.</summary>
    public string EnvironmentVariable => "MICROKERNEL_" + Name.Replace('-', '_').ToUpperInvariant();
}

/// <summary>Every setting of the core: the one place that file, flags, environment and help come from.</summary>
public static class CoreSettings
{
    /// <summary>The settings, in the order of the help.</summary>
    public static IReadOnlyList<CoreSetting> All { get; } =
    [
        new("node", "Name of this node, one of initial-cluster. Do not change it.", null,
            (o, v) => o.Node = NotEmpty(v)),
        new("cluster", "Name of the cluster. Nodes of other clusters are refused. Do not change it.", null,
            (o, v) => o.Cluster = NotEmpty(v)),
        new("initial-cluster",
            "Initial members, separated by spaces and identical on each node: "
            + "name=ID@host:port[,host:port][!witness]. Do not change it: later members are recorded in the log.",
            null,
            (o, v) => o.InitialCluster = [.. Words(v).Select(ClusterMember.Parse)]),
        new("data-dir",
            "Directory of the log and snapshots; belongs to this node alone. Every change waits for this disk on a "
            + "majority of the voters, so choose a faster one if 'mkctl doctor' reports slow writes.",
            "/var/lib/microkernel", (o, v) => o.DataDirectory = AbsolutePath(v)),
        new("data-dir-in-memory",
            "Whether data-dir is lost with the power, so that this node never votes: auto, true or false.", "auto",
            (o, v) => o.DataDirectoryIsInMemory = v switch
            {
                "auto" => null,
                _ => YamlBoolean.Parse(v) ?? throw new FormatException("expected auto, true or false"),
            }),
        new("boot-token-file",
            "File with a token from 'mkctl token create --role boot'. The cluster then supplies node, "
            + "initial-cluster and the keys, and the node keeps its identity in member.yaml in data-dir.",
            "", (o, v) => o.BootTokenFile = AbsolutePathOrNone(v)),
        new("driver-dir", "Directory that drivers put their sockets into.", "/run/microkernel/drivers",
            (o, v) => o.DriverDirectory = AbsolutePath(v)),
        new("driver-manifests",
            "Directory with a file NAME.yaml for each driver that the core starts and supervises.",
            "/etc/microkernel/drivers.d", (o, v) => o.DriverManifests = AbsolutePath(v)),
        new("driver-swap", "Whether a newer driver takes over without a command: automatic or manual.",
            "automatic",
            (o, v) => o.SwapsDriversByItself = v switch
            {
                "automatic" => true,
                "manual" => false,
                _ => throw new FormatException("expected automatic or manual"),
            }),
        new("driver-idle",
            "Time after which an unused driver goes idle: 15s to 60m, or never.", "30s",
            (o, v) => o.DriverIdle =
                v == "never" ? null : Duration(v, TimeSpan.FromSeconds(15), TimeSpan.FromHours(1))),
        new("mkctl", "The program that reads manifests for the console and other clients.", "/usr/bin/mkctl",
            (o, v) => o.Mkctl = AbsolutePath(v)),
        new("listen", "Address and port for peers, clients and the console; [::]:7400 for IPv6.", "0.0.0.0:7400",
            (o, v) => o.Listen = EndPoint(v)),
        new("socket", "Unix socket for this host's administrator.", "/run/microkernel/core.sock",
            (o, v) => o.Socket = AbsolutePath(v)),
        new("metrics-listen", "Address and port for metrics and health checks.", "127.0.0.1:7480",
            (o, v) => o.MetricsListen = EndPoint(v)),
        new("console-dir", "Directory with the web console's files.",
            Microkernel.WebConsole.ConsoleFolder.Default,
            (o, v) => o.ConsoleDirectory = AbsolutePath(v)),
        new("trusted-proxies",
            "Addresses or networks of reverse proxies whose X-Forwarded-For is trusted, separated by spaces.", "",
            (o, v) => o.TrustedProxies = [.. Words(v).Select(Network)]),
        new("store",
            "embedded, or the members of an external etcd for this cluster alone: etcd://host[:port],host[:port], or "
            + "with TLS etcd://https://host,https://host. A password in it is refused.",
            "embedded", (o, v) => o.ExternalStore = ExternalStore(v)),
        new("store-user", "User of the external etcd, if it asks for one.", "",
            (o, v) => o.ExternalStoreAccess.User = v),
        new("store-password-file",
            "File with the password of store-user. Let only root read it. It is read at each login, so a new "
            + "password needs no restart.",
            "", (o, v) => o.ExternalStoreAccess.PasswordFile = AbsolutePathOrNone(v)),
        new("store-ca", "CA certificates of the external etcd, in PEM. If empty, the system's CAs are used.", "",
            (o, v) => o.ExternalStoreAccess.Authorities = AbsolutePathOrNone(v)),
        new("store-cert", "Client certificate for the external etcd, in PEM.", "",
            (o, v) => o.ExternalStoreAccess.Certificate = AbsolutePathOrNone(v)),
        new("store-key", "Key of store-cert, in PEM.", "", (o, v) => o.ExternalStoreAccess.Key = AbsolutePathOrNone(v)),
        new("store-quota",
            "Memory that keys and their history may take, the same on each node; 16MiB to 64GiB. With an external "
            + "etcd before 3.6, set it to etcd's quota.",
            "2GiB", (o, v) => o.StoreQuota = Size(v, 16L << 20, 64L << 30)),
        new("socket-group",
            "Group whose members may administer the cluster through the socket, in addition to root.", "",
            (o, v) => o.SocketGroup = v),
        new("join-existing", "true on a node that joined a running cluster: its log starts empty.", "false",
            (o, v) => o.JoinsExisting = Flag(v)),
        new("cluster-token",
            "On a node that joins a restored cluster: that cluster's token, as 'mkctl join' writes it.", "",
            (o, v) => o.ClusterToken = v.Length == 0 || ClusterToken.IsToken(v)
                ? v
                : throw new FormatException("expected 1 to 64 letters, digits and dashes")),
        new("pki-dir", "Directory of keys and certificates.", PkiDirectory.Default,
            (o, v) => o.Pki = new PkiDirectory(AbsolutePath(v))),
        new("tls-cert", "Certificate of your own PKI, in PEM; empty for node.pem of pki-dir.", "",
            (o, v) => o.TlsCertificate = AbsolutePathOrNone(v)),
        new("tls-key", "Key of tls-cert, in PEM; empty for node.pem of pki-dir.", "",
            (o, v) => o.TlsKey = AbsolutePathOrNone(v)),
        new("tls-ca", "CA certificates of your own PKI, in PEM. If empty, ca.crt in pki-dir is used.", "",
            (o, v) => o.TlsAuthorities = AbsolutePathOrNone(v)),
        new("insecure",
            "If true, TLS is off and anyone who can reach 'listen' has full access. Use it only for tests.",
            "false",
            (o, v) => o.Insecure = Flag(v)),
        new("ring-port",
            "UDP port of the rings that are declared when the second node joins, 1 to 65535. Beside a running "
            + "corosync, 'mkctl init' writes 5415.",
            "5405", (o, v) => o.RingPort = (uint)Number(v, 1, ushort.MaxValue)),
        new("raft-heartbeat",
            "Time between two messages of an idle leader, 10ms to 10s. If only raft-election is set, to less than "
            + "500ms, this is 50ms.",
            "100ms",
            (o, v) => o.RaftHeartbeat = Duration(v, TimeSpan.FromMilliseconds(10), TimeSpan.FromSeconds(10))),
        new("raft-election",
            "How long the leader may be silent before a follower starts an election: at least five times "
            + "raft-heartbeat, and at most 1m.",
            "500ms",
            (o, v) => o.RaftElection = Duration(v, TimeSpan.FromMilliseconds(50), TimeSpan.FromMinutes(1))),
        new("raft-election-max",
            "Upper limit to which the election timeout grows on busy hosts, at most 5m. If empty, four times "
            + "raft-election. Raise it if microkernel_raft_election_timeout_seconds stays at this limit.",
            "",
            (o, v) => o.RaftElectionMax = v.Length == 0
                ? TimeSpan.Zero
                : Duration(v, TimeSpan.FromMilliseconds(50), TimeSpan.FromMinutes(5))),
        new("realtime-priority",
            "SCHED_RR priority of the threads that keep the quorum, 1 to 99; 0 leaves them as they are.", "40",
            (o, v) => o.Priority = o.Priority with { RealTimePriority = Number(v, 0, 99) }),
        new("nice", "Nice level of the core's other threads, -20 to 19; 0 leaves it as it is.", "-10",
            (o, v) => o.Priority = o.Priority with { Nice = Number(v, -20, 19) }),
        new("lock-memory", "Whether the core's memory is kept from being swapped out.", "true",
            (o, v) => o.Priority = o.Priority with { LockMemory = Flag(v) }),
        new("watchdog",
            "Watchdog device with which this node fences itself, such as /dev/watchdog.",
            "",
            (o, v) => o.Watchdog = v.Length == 0 ? v : AbsolutePath(v)),
        new("watchdog-timeout", "Timeout of the watchdog, 5s to 5m; a reset can take four times as long.", "10s",
            (o, v) => o.WatchdogTimeout = Duration(v, TimeSpan.FromSeconds(5), TimeSpan.FromMinutes(5))),
        new("log-level", "Lowest severity that is logged: trace, debug, information, warning or error.", "information",
            (o, v) => o.LogLevel = Enum.TryParse<LogLevel>(v, ignoreCase: true, out var level)
                ? level
                : throw new FormatException("expected trace, debug, information, warning or error")),
    ];

    /// <summary>Finds a setting by name; null when there is none.</summary>
    public static CoreSetting? Find(string name) => All.FirstOrDefault(setting => setting.Name == name);

    private static string[] Words(string value) =>
        value.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);

    private static EtcdStoreOptions? ExternalStore(string value) =>
        value == "embedded" ? null : EtcdStoreOptions.Parse(value);

    private static string NotEmpty(string value) =>
        value.Length > 0 ? value : throw new FormatException("expected a name");

    private static string AbsolutePath(string value) =>
        Path.IsPathRooted(value) ? value : throw new FormatException("expected an absolute path");

    private static string AbsolutePathOrNone(string value) => value.Length == 0 ? "" : AbsolutePath(value);

    private static bool Flag(string value) =>
        YamlBoolean.Parse(value) ?? throw new FormatException("expected true or false");

    private static int Number(string value, int min, int max) =>
        int.TryParse(value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            && number >= min && number <= max
            ? number
            : throw new FormatException($"expected {min} to {max}");

    private static IPEndPoint EndPoint(string value) =>
        IPEndPoint.TryParse(value, out var endPoint) && endPoint.Port > 0
            ? endPoint
            : throw new FormatException("expected address:port, such as 0.0.0.0:7400 or [::]:7400");

    private static IPNetwork Network(string value) =>
        IPNetwork.TryParse(value, out var network) ? network
        : IPAddress.TryParse(value, out var address) ? new IPNetwork(address, 8 * address.GetAddressBytes().Length)
        : throw new FormatException("expected addresses or networks, such as 10.1.4.7 or 10.1.5.0/24");

    private static long Size(string value, long min, long max) =>
        ByteSize.Parse(value) is var size && size >= min && size <= max
            ? size
            : throw new FormatException($"expected {min >> 20}MiB to {max >> 30}GiB");

    private static TimeSpan Duration(string value, TimeSpan min, TimeSpan max)
    {
        var digits = value.TrimEnd('m', 's');
        var factor = value[digits.Length..] switch { "ms" => 1.0, "s" => 1000.0, "m" => 60_000.0, _ => 0.0 };
        if (factor == 0 ||
            !double.TryParse(digits, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number))
        {
            throw new FormatException("expected a number and a unit, such as 50ms or 2s");
        }

        var duration = TimeSpan.FromMilliseconds(number * factor);
        return duration >= min && duration <= max
            ? duration
            : throw new FormatException($"expected {min.TotalMilliseconds} ms to {max.TotalMilliseconds} ms");
    }
}
