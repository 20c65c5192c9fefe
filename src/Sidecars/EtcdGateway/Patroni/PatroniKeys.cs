using System.Text.Json;

namespace Microkernel.EtcdGateway.Patroni;

/// <summary>What the keys of a Patroni cluster say. Clients write them, so a malformed one counts as empty.</summary>
/// <param name="values">By the names below the cluster's folder, such as <c>members/n1</c>.</param>
internal sealed class PatroniKeys(IReadOnlyDictionary<string, string> values)
{
    public const string Members = "members/";

    /// <summary>The folders that src/Sidecars/EtcdGateway/Member adds to Patroni's own.</summary>
    public const string Keepers = "keepers/", Restarts = "restarts/", Copies = "copies/";

    /// <summary>Has a key for each member that the cluster leaves alone, for its keeper.</summary>
    public const string Maintenance = "maintenance/";

    /// <summary>It holds the leader key until the hosts have compared their copies.</summary>
    public const string Undecided = "(undecided)";

    private const long LagBytesMaxDefault = 1 << 20;
    private const long LoopSecondsDefault = 10, RetrySecondsDefault = 10, TtlSecondsDefault = 30;
    private const int TextLengthMax = 120;

    /// <summary>Whether Patroni uses this folder, and not some other client.</summary>
    public bool Exist => values.ContainsKey("initialize") || IsUndecided || Read("sync", "leader").Length > 0;

    public bool IsUndecided => values.GetValueOrDefault("leader") == Undecided;

    /// <summary>Whether the hosts have announced copies of different databases, of which none is the newest.</summary>
    public bool CopiesAreUnrelated => Announced
        .Select(host => Read(Copies + host, "system")).Where(system => system.Length > 0).Distinct().Count() > 1;

    /// <summary>A host without data, which may have been the last primary.</summary>
    public string? HostWithoutData =>
        Announced.Where(host => Read(Copies + host, "system").Length == 0).Select(Printable).FirstOrDefault();

    public string? Leader => IsUndecided ? null : values.GetValueOrDefault("leader");

    /// <summary>The members that have every acknowledged write, beginning with the last primary.</summary>
    public string[] CompleteCopies => IsSynchronous
        ? $"{Read("sync", "leader")},{Read("sync", "sync_standby")}".Split(',', StringSplitOptions.RemoveEmptyEntries)
            .Select(Printable).ToArray()
        : [];

    /// <summary>The members that should take over, because the primary's disk is full and theirs has room.</summary>
    public IEnumerable<string> Relievers => DiskOf(Leader) == "full"
        ? values.Keys.Where(key => key.StartsWith(Keepers, StringComparison.Ordinal))
            .Select(key => key[Keepers.Length..]).Where(member => DiskOf(member) is "ok" or "low")
        : [];

    public bool IsPaused => IsOn(Read("config", "pause"));

    public bool IsSynchronous => IsOn(Read("config", "synchronous_mode"));

    public long LagBytesMax => Number(Read("config", "maximum_lag_on_failover")) ?? LagBytesMaxDefault;

    /// <summary>A member renews its lease once in each loop.</summary>
    public long LoopSeconds => Number(Read("config", "loop_wait")) ?? LoopSecondsDefault;

    public long RetrySeconds => Number(Read("config", "retry_timeout")) ?? RetrySecondsDefault;

    /// <summary>A primary without the store calls its replicas, which then stay out of elections for so long.</summary>
    public long FailsafeSeconds =>
        IsOn(Read("config", "failsafe_mode")) ? Number(Read("config", "ttl")) ?? TtlSecondsDefault : 0;

    /// <summary>The member that a switchover is requested for; empty when there is none.</summary>
    public string Candidate => Read("failover", "member");

    /// <summary>Empty unless the present leader has chosen them.</summary>
    public string[] SynchronousStandbys => IsSynchronous && Read("sync", "leader") == Leader
        ? Read("sync", "sync_standby").Split(',', StringSplitOptions.RemoveEmptyEntries)
        : [];

    /// <summary>The hosts that have described their copies for a comparison that is still open.</summary>
    private IEnumerable<string> Announced => values.Keys
        .Where(key => IsUndecided && key.StartsWith(Copies, StringComparison.Ordinal))
        .Select(key => key[Copies.Length..]);

    public bool Has(string member) => values.ContainsKey(Members + member);

    /// <summary>Whether it is there with its data, and nothing is known to keep its PostgreSQL from starting.</summary>
    public bool MayServe(string member) =>
        Has(member) && !IsEmpty(member) && StateOf(member) != "start failed" && DiskOf(member) != "full";

    public bool IsEmpty(string member) => Read(Members + member, "role") == "uninitialized";

    /// <summary>The state of its PostgreSQL, such as "running" or "creating replica".</summary>
    public string StateOf(string member) => Printable(Read(Members + member, "state"));

    /// <summary>Why its host could not use the settings of the File; empty if it could.</summary>
    public string MistakeOf(string member) => Printable(Read(Members + member, "tags", "microkernel_mistake"));

    /// <summary>From best to worst "ok", "low", "scarce" or "full"; empty without a keeper.</summary>
    public string DiskOf(string? member) => Read(Keepers + member, "disk");

    /// <summary>Whether its PostgreSQL has stopped answering new connections.</summary>
    public bool IsSilent(string member) => IsOn(Read(Keepers + member, "silent"));

    /// <summary>The id of the last restart that its keeper has carried out, or "none"; empty without one.</summary>
    public string LastRestartOf(string member) => Printable(Read(Keepers + member, "restarted"));

    /// <summary>One of the lists that its keeper reports, such as "damage"; empty without one.</summary>
    public string[] FindingsOf(string? member, string kind) => Read(Keepers + member, kind) is ['[', ..] list
        ? [.. JsonElement.Parse(list).EnumerateArray().Select(item => Printable(item.ToString()))]
        : [];

    /// <summary>A word of Member/backup.py, such as "ok"; empty if the cluster takes no backups.</summary>
    public string BackupStateOf(string member) => Read(Keepers + member, "backup", "state");

    public DateTimeOffset? LastBackupOf(string member) =>
        Number(Read(Keepers + member, "backup", "last")) is > 0 and <= uint.MaxValue and var seconds
            ? DateTimeOffset.FromUnixTimeSeconds(seconds)
            : null;

    public bool FailsToArchive(string member) => IsOn(Read(Keepers + member, "unarchived"));

    public bool IsToRestart(string member) =>
        values.TryGetValue(Restarts + member, out var id) && id != LastRestartOf(member);

    /// <summary>The settings that wait for its restart; null for none. Patroni misses ALTER SYSTEM.</summary>
    public string? PendingSettingsOf(string member) => Read(Keepers + member, "pending") is [_, ..] names
        ? Printable(names)
        : IsOn(Read(Members + member, "pending_restart")) ? "a changed setting" : null;

    /// <summary>How far it is behind what the last primary reported; null where either gives no position.</summary>
    public long? MissedBytesOf(string member) =>
        Number(Read("status", "optime")) - PositionOf(member) is { } lag ? Math.Max(0, lag) : null;

    public bool IsTagged(string member, string tag) => IsOn(Read(Members + member, "tags", tag));

    public bool MayFailOver(string member) =>
        !IsTagged(member, "nofailover") && Number(Read(Members + member, "tags", "failover_priority")) is not <= 0;

    /// <summary>Before 3.0.4, Patroni gives only the timeline.</summary>
    public bool Streams(string member) => Read(Members + member, "timeline") == Read(Members + Leader, "timeline")
        && (Read(Members + member, "replication_state") == "streaming"
            || (Version.TryParse(Read(Members + member, "version"), out var own) && own < new Version(3, 0, 4)));

    /// <summary>How far it is behind the leader; null where either gives no position.</summary>
    public long? LagBytesOf(string member) =>
        PositionOf(Leader) - PositionOf(member) is { } lag ? Math.Max(0, lag) : null;

    private static string Printable(string text) =>
        string.Concat(text.Where(sign => sign is >= ' ' and <= 'z').Take(TextLengthMax));

    private static bool IsOn(string text) => text.ToLowerInvariant() is "true" or "on" or "yes" or "1" or "quorum";

    private static long? Number(string text) => long.TryParse(text, out var number) ? number : null;

    private long? PositionOf(string? member) => Number(Read(Members + member, "xlog_location"));

    private string Read(string key, params string[] path)
    {
        try
        {
            using var document = JsonDocument.Parse(values.GetValueOrDefault(key) is [_, ..] text ? text : "{}");
            return path.Aggregate(document.RootElement, (parent, name) =>
                parent.ValueKind == JsonValueKind.Object && parent.TryGetProperty(name, out var one) ? one : default)
                .ToString();
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            return "";
        }
    }
}
