using System.Globalization;

namespace Microkernel.EtcdGateway.Patroni;

/// <summary>Turns successive readings of Patroni's keys into reports on this node's member. No I/O.</summary>
internal sealed class MemberWatch(string resource, string node, TimeProvider time)
{
    public const string Code = "MK-PATRONI-MEMBER";

    /// <summary>It outweighs every preference, but unlike INFINITY it yields to a move.</summary>
    public const string LeaderScore = "999999";

    public const string ReplicaScore = "1";

    /// <summary>A switchover or a restart of a member takes less.</summary>
    private static readonly TimeSpan ProblemDelay = TimeSpan.FromSeconds(20);

    /// <summary>For faults of the primary, which is stopped for a moment in each switchover.</summary>
    private static readonly TimeSpan PrimaryDelay = TimeSpan.FromSeconds(5);

    /// <summary>The cluster must have the leader's score before a replica's, or it would switch over.</summary>
    private static readonly TimeSpan ReadyDelay = TimeSpan.FromSeconds(2);

    /// <summary>A replica writes its position after the leader does, so the least recent lag counts.</summary>
    private static readonly TimeSpan LagWindow = TimeSpan.FromSeconds(5);

    /// <summary>The keys of a member that hangs or is locked out look well until its lease ends.</summary>
    private static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(8);

    private readonly List<(long At, long? Bytes)> _lags = [];
    private (string? Leader, bool IsFit, bool IsExcused)? _condition;
    private long _since;
    private long? _outage;
    private bool _ledLast;

    /// <summary>Whether its Patroni fell silent as the leader, so nobody demotes its server or leads again.</summary>
    public bool IsAbandoned { get; private set; }

    /// <summary>Notes that Patroni is without its store now.</summary>
    public void NoteOutage() => _outage = time.GetTimestamp();

    /// <summary>Returns null while the last report is to stay.</summary>
    public GatewayReport? Report(PatroniKeys keys, bool isPromoted, TimeSpan silence = default)
    {
        var verdict = Judge(keys, silence);
        var condition = (keys.Leader, verdict.Flaw is null, verdict.IsExcused);
        if (_condition != condition)
        {
            _condition = condition;
            _since = time.GetTimestamp();
        }

        var age = time.GetElapsedTime(_since);
        _ledLast = keys.Has(node) ? keys.Leader == node : _ledLast;
        var leads = keys.Leader == node;
        IsAbandoned = _ledLast && !leads && age >= PrimaryDelay;
        var problems = new MemberProblems(resource, node);
        var isStarting = leads && !isPromoted && keys.StateOf(node) != "running";
        var lasts = verdict.IsPause || age >= (leads && !isStarting ? PrimaryDelay : ProblemDelay);
        var fault = lasts ? problems.Of(verdict, keys) : null;
        var takeover = new Takeover(keys, node);
        var report = new GatewayReport(GatewayReport.Never)
        {
            Detail = DetailOf(keys, verdict),
            // It keeps its score, because after the loss of the primary it is better than none.
            Obstacle = takeover.Difference is { } difference ? new(Takeover.Code, difference) : null,
            Problem = takeover.ProblemOf(resource) ?? fault ?? problems.WarningOf(keys),
            Caveat = takeover.Losses,
            PendingSettings = keys.PendingSettingsOf(node) ?? "",
            LastRestart = keys.LastRestartOf(node),
        };
        if (leads && !isStarting)
        {
            // The scores are swapped, so that the cluster switches over within its bans and maintenance.
            return report with { Score = keys.Relievers.Any() ? ReplicaScore : LeaderScore };
        }

        // The candidate of a switchover loses its stream on the way, and the plan must keep its promotion.
        if (keys.Candidate == node && age < ProblemDelay)
        {
            return null;
        }

        if (verdict.Flaw is not null || isPromoted)
        {
            return report with
            {
                Obstacle = report.Obstacle ?? new(Code, verdict.Flaw ?? "Patroni has chosen another primary"),
            };
        }

        var score = keys.Relievers.Contains(node) ? LeaderScore : ReplicaScore;
        var obstacle = report.Obstacle ?? (takeover.Delay is { } delay ? new(Code, delay) : null);
        return age >= ReadyDelay ? report with { Score = score, Obstacle = obstacle } : null;
    }

    private string DetailOf(PatroniKeys keys, MemberVerdict verdict)
    {
        string?[] parts =
        [
            verdict.Detail,
            keys.PendingSettingsOf(node) is { } settings ? $"restart pending for {settings}" : null,
            keys.Leader != node || keys.BackupStateOf(node).Length == 0 ? null
            : keys.LastBackupOf(node) is { } last ? $"last backup {last.ToString("u", CultureInfo.InvariantCulture)}"
            : "no backup yet",
        ];
        return string.Join("; ", parts.OfType<string>());
    }

    private MemberVerdict Judge(PatroniKeys keys, TimeSpan silence)
    {
        var unread = _lags is [.., var last] ? time.GetElapsedTime(last.At) : TimeSpan.Zero;
        if (Math.Max(unread.TotalSeconds, silence.TotalSeconds) > keys.RetrySeconds + keys.LoopSeconds)
        {
            NoteOutage();
        }

        _lags.RemoveAll(lag => time.GetElapsedTime(lag.At) > LagWindow);
        _lags.Add((time.GetTimestamp(), keys.LagBytesOf(node)));
        if ((silence - SilenceMax).TotalSeconds > keys.LoopSeconds)
        {
            return new("state unknown", "its Patroni has stopped renewing its lease");
        }

        var verdict = MemberVerdict.Of(keys, node, _lags.Min(lag => lag.Bytes));
        var isHeldBack = _outage is { } at && time.GetElapsedTime(at).TotalSeconds < keys.FailsafeSeconds;
        var wait = $"Patroni may promote no replica for {keys.FailsafeSeconds} s after it was without its store";
        return isHeldBack && verdict.Flaw is null ? new(verdict.Detail, wait, IsExcused: true) : verdict;
    }
}
