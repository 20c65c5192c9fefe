using System.Net;
using Microkernel.Consensus;
using Microkernel.Kernel.Configuration;
using Microkernel.Security.Bootstrap;
using Microkernel.Security.Tls;
using Microkernel.Store.External;

namespace Microkernel.Api.Configuration;

/// <summary>Settings of one core. The host's <c>CoreSettings</c> has their names, texts and defaults.</summary>
public sealed class CoreOptions : KernelOptions
{
    /// <summary>Name of this node; one of <see cref="InitialCluster"/>. Empty until the cluster has given it.</summary>
    public string Node { get; set; } = "";

    /// <summary>Name of the cluster; nodes of another are refused.</summary>
    public string Cluster { get; set; } = "";

    /// <summary>Directory of the write-ahead log and snapshots; belongs to this node alone.</summary>
    public string DataDirectory { get; set; } = "";

    /// <summary>The part of <see cref="DataDirectory"/> that is Raft's.</summary>
    public string LogDirectory => Path.Combine(DataDirectory, DataNames.Raft);

    /// <summary>Whether <see cref="DataDirectory"/> is lost with the power; null: as its file system shows.</summary>
    public bool? DataDirectoryIsInMemory { get; set; }

    /// <summary>File with the token that gives a host without state its name and keys; empty for none.</summary>
    public string BootTokenFile { get; set; } = "";

    /// <summary>Directory that drivers put their sockets into.</summary>
    public string DriverDirectory { get; set; } = "";

    /// <summary>Directory of the manifests of drivers that the core itself starts and watches over.</summary>
    public string DriverManifests { get; set; } = "";

    /// <summary>Whether a driver of a higher version takes over by itself.</summary>
    public bool SwapsDriversByItself { get; set; }

    /// <summary>Time after which a driver that nothing needs becomes idle; null for never.</summary>
    public TimeSpan? DriverIdle { get; set; }

    /// <summary>Path of the program that reads manifests.</summary>
    public string Mkctl { get; set; } = "";

    /// <summary>Where peers and clients reach the core.</summary>
    public IPEndPoint Listen { get; set; } = new(IPAddress.Any, 7400);

    /// <summary>Where Prometheus scrapes.</summary>
    public IPEndPoint MetricsListen { get; set; } = new(IPAddress.Loopback, 7480);

    /// <summary>Directory of the console's files; nothing is served where it is missing.</summary>
    public string ConsoleDirectory { get; set; } = "";

    /// <summary>Reverse proxies whose X-Forwarded-For is believed.</summary>
    public IReadOnlyList<IPNetwork> TrustedProxies { get; set; } = [];

    /// <summary>The external etcd that keeps the cluster's state; null for the embedded store.</summary>
    public EtcdStoreOptions? ExternalStore { get; set; }

    /// <summary>User and certificates for <see cref="ExternalStore"/>.</summary>
    public ExternalStoreSettings ExternalStoreAccess { get; } = new();

    /// <summary>Bytes that the embedded store's keys and their history may take. Range 16 MiB to 64 GiB.</summary>
    public long StoreQuota { get; set; }

    /// <summary>This node joined a cluster that ran already; its own log starts empty.</summary>
    public bool JoinsExisting { get; set; }

    /// <summary>
    /// The token of the restored cluster that this node joins; empty for any other. It counts while the log is empty.
    /// </summary>
    public string ClusterToken { get; set; } = "";

    /// <summary>
    /// Everything off this machine goes unencrypted, and anyone who reaches the port has full access.
    /// </summary>
    public bool Insecure { get; set; }

    /// <summary>Directory of keys and certificates.</summary>
    public PkiDirectory Pki { get; set; } = new(PkiDirectory.Default);

    /// <summary>The node's certificate of the operator's own PKI; empty for the one in <see cref="Pki"/>.</summary>
    public string TlsCertificate { get; set; } = "";

    /// <summary>The key of <see cref="TlsCertificate"/>; empty for the one in <see cref="Pki"/>.</summary>
    public string TlsKey { get; set; } = "";

    /// <summary>The authorities of the operator's own PKI; empty for those in <see cref="Pki"/>.</summary>
    public string TlsAuthorities { get; set; } = "";

    /// <summary>
    /// Group whose members administer through <see cref="Socket"/>, by name or number; empty for none.
    /// </summary>
    public string SocketGroup { get; set; } = "";

    /// <summary>Where the TLS identity is.</summary>
    public TlsFiles TlsFiles => new(
        TlsCertificate.Length > 0 ? TlsCertificate : Pki.Node,
        TlsKey.Length > 0 ? TlsKey : Pki.Node,
        TlsAuthorities.Length > 0 ? TlsAuthorities : Pki.Authorities);

    /// <summary>Whether the host's CAs may vouch for etcd, or complete a chain of the operator's own PKI.</summary>
    public bool MayNeedSystemAuthorities =>
        ExternalStore is not null || TlsCertificate.Length > 0 || TlsAuthorities.Length > 0;

    /// <summary>Time between two messages of an idle Raft leader. Range 10 ms to 10 s.</summary>
    public TimeSpan RaftHeartbeat { get; set; }

    /// <summary>The unit of Raft's timeouts and turns: the heartbeat's interval, or a part of it.</summary>
    public TimeSpan RaftTick { get => field == default ? RaftHeartbeat : field; set; }

    /// <summary>Silence of the leader after which a follower stands for election. At least five heartbeats.</summary>
    public TimeSpan RaftElection { get; set; }

    /// <summary>How far <see cref="RaftElection"/> may grow, at least as long; zero: to four times as long.</summary>
    public TimeSpan RaftElectionMax { get; set; }

    /// <summary>How far the core is put before the agents and services of its host.</summary>
    public PriorityOptions Priority { get; set; } = new();

    /// <summary>UDP port of the rings that are declared when the second node joins.</summary>
    public uint RingPort { get; set; } = Model.Defaults.RingPort;

    /// <summary>Minimum severity of log messages.</summary>
    public LogLevel LogLevel { get; set; }

    /// <summary>This node's own entry of <see cref="InitialCluster"/>.</summary>
    public ClusterMember Self => InitialCluster.Single(member => member.Name == Node);
}
