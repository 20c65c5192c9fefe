using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Answer = Microkernel.V1.CheckFenceStepResponse.Types.Answer;

namespace Microkernel.Kernel.Fencing;

/// <summary>Keeps what each device last said to each node, and decides when it is asked again.</summary>
internal sealed class DeviceCheckSchedule(TimeProvider time)
{
    /// <summary>An iDRAC blocks a client after three failed logins within 60 s (User's Guide, "IP Blocking").</summary>
    public const int FailedLoginsMax = 2;

    public static readonly TimeSpan LoginWindow = TimeSpan.FromSeconds(65);
    private static readonly TimeSpan BackOffMax = TimeSpan.FromMinutes(5);

    /// <summary>For a target that calls its running node off, or whose "on" is not recorded yet.</summary>
    private static readonly TimeSpan DoubtInterval = TimeSpan.FromSeconds(10);

    private readonly Dictionary<((string, V1.FencingStep) Target, string Asker), Entry> _last = [];
    private readonly Dictionary<string, Entry> _onlyToFence = [];
    private readonly List<(DeviceAddress Address, long SeenRevision, TimeSpan At)> _failedLogins = [];

    /// <summary>The last result, unless the device, the level or a secret was changed since.</summary>
    public AskDeviceResponse? Last(CheckTarget target, string asker) => Find(target, asker)?.Result;

    /// <summary>The time until the next periodic check; not above zero if it is due.</summary>
    public TimeSpan UntilDue(CheckTarget target, string asker)
    {
        if (Find(target, asker) is not { } last
            || (last.Incarnation != target.Incarnation && last.Result.Answer != Answer.OnlyToFence))
        {
            return UntilAllowed(target);
        }

        var isInDoubt = target.MustBeOn && (last.Result.Answer == Answer.Off
            || (last.Result.Answer == Answer.On && !FenceTrust.IsEarned(target.Snapshot, target.Node, target.Step)));
        var pause = isInDoubt ? DoubtInterval : Waits.BackOff(target.Interval, last.Failures, BackOffMax);
        return Waits.Longest(last.At + pause - time.Uptime(), UntilAllowed(target));
    }

    /// <summary>The time until a failed login would do no harm. Failures before a correction do not count.</summary>
    public TimeSpan UntilAllowed(CheckTarget target)
    {
        var failed = _failedLogins.FindAll(one =>
            one.Address.Endpoint == target.Address.Endpoint && one.SeenRevision >= target.Revision);
        return failed.Count < FailedLoginsMax
            ? TimeSpan.Zero
            : failed[^FailedLoginsMax].At + LoginWindow - time.Uptime();
    }

    public void Add(CheckTarget target, string asker, AskDeviceResponse result)
    {
        var failures = result.FailedLogins > 0 ? (Find(target, asker)?.Failures ?? 0) + 1 : 0;
        var entry = new Entry(result, target.Snapshot.Revision, target.Incarnation, time.Uptime(), failures);
        if (result.Answer == Answer.OnlyToFence)
        {
            _onlyToFence[target.Device] = entry;
            return;
        }

        _onlyToFence.Remove(target.Device);
        _last[(target.Key, asker)] = entry;
        // An answer shows that the password is right, so one wrong outlet does not hold up the checks of the others.
        _failedLogins.RemoveAll(one =>
            entry.At - one.At > LoginWindow || (result.Works && one.Address == target.Address));
        _failedLogins.AddRange(Enumerable.Repeat((target.Address, entry.SeenRevision, entry.At), result.FailedLogins));
    }

    /// <summary>Begins a term. A device that has just failed may have used up its logins with another leader.</summary>
    public void Restart(List<CheckTarget> targets)
    {
        ForgetAllBut([]);
        foreach (var target in targets.DistinctBy(one => one.Address))
        {
            var checks = target.Snapshot.DeviceChecks;
            if (checks.GetValueOrDefault(target.Device) is { Reason.Length: > 0 } failed)
            {
                var at = time.Uptime() - Waits.Longest(time.GetUtcNow() - failed.Time.ToDateTimeOffset(), default);
                var login = (target.Address, checks.RevisionOf(target.Device), at);
                _failedLogins.AddRange(Enumerable.Repeat(login, FailedLoginsMax));
            }
        }

        _failedLogins.Sort((one, other) => one.At.CompareTo(other.At));
    }

    public void ForgetAllBut(List<CheckTarget> targets)
    {
        _last.Keys.Where(key => !targets.Exists(one => one.Key.Equals(key.Target))).ToList()
            .ForEach(key => _last.Remove(key));
        _onlyToFence.Keys.Except(targets.Select(one => one.Device)).ToList().ForEach(key => _onlyToFence.Remove(key));
    }

    private Entry? Find(CheckTarget target, string asker)
    {
        if (_onlyToFence.GetValueOrDefault(target.Device) is { } script && script.SeenRevision >= target.DeviceRevision)
        {
            return script;
        }

        var last = _last.GetValueOrDefault((target.Key, asker));
        return last?.SeenRevision >= target.Revision ? last : null;
    }

    private sealed record Entry(
        AskDeviceResponse Result, long SeenRevision, string? Incarnation, TimeSpan At, int Failures);
}
