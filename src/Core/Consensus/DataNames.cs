namespace Microkernel.Consensus;

/// <summary>Every name in a core's data directory, so that no two of its users take the same one.</summary>
public static class DataNames
{
    /// <summary>The names in the directory itself.</summary>
    public const string Raft = "raft", Member = "member.yaml", Pki = "pki", ClusterToken = "cluster-token",
        CoreEpoch = "core-epoch", Revocations = "revocations", EtcdRevision = "etcd-revision",
        SelfFencing = "self-fencing", DriverVersions = "driver-versions", MarksQuorum = "marks-quorum",
        NetworkCards = "network-cards";

    /// <summary>The beginning of a name there that ends with the node's.</summary>
    public const string EtcdStamp = "etcd-stamp-";

    /// <summary>The beginnings of the names that a restore makes there.</summary>
    public const string RestoreDraft = "draft", StateBeforeRestore = "state";

    /// <summary>The names in <see cref="Raft"/>, which go wherever the log is moved.</summary>
    public const string Log = "wal", Snapshots = "snapshots", Identity = "identity", Lock = "lock",
        Refusal = "refused", LogStamp = "log-stamp", RestoredRevision = "restored-revision";

    /// <summary>There too: the two stages of giving way to a recovery, and the prefix of what is set aside.</summary>
    public const string ToBeDropped = "superseded", Emptied = "emptied", Dropped = "dropped-";

    /// <summary>There too: the mark of a log that a restore on other nodes has superseded.</summary>
    public const string RestoredElsewhere = "restored-elsewhere";
}
