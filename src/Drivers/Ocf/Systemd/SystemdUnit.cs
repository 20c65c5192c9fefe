using Microkernel.Driver;
using Microkernel.Driver.V1;
using Tmds.DBus.Protocol;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Starts, stops and watches one unit together with its parts: the units that systemd stops with it (PartOf=).
/// </summary>
/// <remarks>
/// The job of a target, or of Debian's postgresql.service, ends while the parts that do the work still stop.
/// </remarks>
internal sealed class SystemdUnit(
    string name, SystemdBus bus, UnitOverride own, StartGuard guard, StartPolicy policy, PausedTriggers triggers,
    UnitFiles files)
{
    /// <summary>Time between two looks at a unit that is on its way.</summary>
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Full name, as "nginx.service".</summary>
    public string Name => name;

    /// <summary>
    /// The names under which systemd reports on what was last judged: an alias is not among them, its parts are.
    /// </summary>
    public IReadOnlyList<string> Names { get; private set; } = [name];

    /// <summary>Whether it was last found stopped in order, and not failed.</summary>
    public bool IsInactive { get; private set; }

    private bool IsTarget => name.EndsWith(UnitFiles.Target, StringComparison.Ordinal);

    /// <summary>Returns its text for people, and how long the cluster should wait for it.</summary>
    public async Task<(UnitState Own, UnitTimeouts Timeouts, bool IsDaemon)> DescribeAsync(CancellationToken ct)
    {
        var all = await bus.ReadWithPartsAsync(name, ct);
        var timeouts = UnitTimeouts.Margin;
        foreach (var unit in all)
        {
            timeouts = timeouts.Then(await bus.ReadTimeoutsAsync(unit.Name, ct));
        }

        return (all[0], timeouts, all[0].Load == "loaded" && await bus.IsDaemonAsync(name, ct));
    }

    /// <summary>Returns what would let it, or a unit of a target, run on two nodes.</summary>
    public async Task<IReadOnlyList<string>> CheckAsync(CancellationToken ct)
    {
        var state = await bus.ReadAsync(name, ct);
        List<string> warnings = BootWarning(state) is { } atBoot ? [atBoot] : [];
        if (IsTarget
            && state.Wanted.Except(state.Parts).Where(one => !StartGuard.IsOwn(one)).ToList() is [_, ..] loose)
        {
            warnings.Add(
                $"{name} starts {string.Join(", ", loose)} and does not stop them: add PartOf={name} to those that must move");
        }

        return warnings;
    }

    public async Task<ResourceResult> StartAsync(CancellationToken ct)
    {
        var before = await bus.ReadWithPartsAsync(name, ct);
        // systemd forgets a stopped unit that nothing refers to, and then reads its files without a reload, which takes
        // seconds. Only a reload runs the generator that makes a unit from a quadlet or from fstab.
        if (PrepareStart(before)
            && (before.Exists(unit => unit.IsGenerated || UnitOverride.Applies(unit))
                || PrepareStart(await bus.ReadWithPartsAsync(name, ct))))
        {
            await bus.ReloadAsync(ct);
        }

        TimerStamps.Renew(before);
        await triggers.ResumeAsync(name, ct);
        var job = await bus.RunJobAsync("StartUnit", name, ct);
        var (found, state) = await JudgeAsync(isProbe: false, ct);
        if (found.State == ResourceState.Started)
        {
            return found with { Reason = BootWarning(state) ?? "" };
        }

        if (found.State == ResourceState.Failed)
        {
            return found;
        }

        var why = job == "done"
            ? "it ended at once, or a condition in it does not hold"
            : $"systemd's job ended with \"{job}\"";
        return await ExplainAsync(state, new ResourceResult(
            Outcome.Failed, found.State,
            $"{name} is {state.Active} after its start: {why}; see 'journalctl -u {name}'"));
    }

    public async Task<ResourceResult> StopAsync(bool isManaged, CancellationToken ct)
    {
        var before = await bus.ReadWithPartsAsync(name, ct);
        var isNewlyGuarded = isManaged && guard.Write(before);
        // First: while the host shuts down, the drop-in makes the unit's stop wait for the cluster's, which waits for
        // this one.
        if (own.Remove(before[0]) || isNewlyGuarded)
        {
            await TryReloadAsync(ct);
        }

        using var mark = own.MarkStopping(before[0]);
        // systemd refuses to stop what it could not load. A start that waits is no rest: the stop replaces it.
        var job = before.All(unit => unit.IsAtRest) ? "done" : await bus.RunJobAsync("StopUnit", name, ct);
        var after = await WaitForJobsAsync(ct);
        Names = [.. Judged(after).Select(one => one.Id)];
        if (after.FirstOrDefault(unit => unit.Runs) is not { } left)
        {
            // The job is "done" even if ExecStop= fails, or KillMode= or SendSIGKILL= leave processes behind.
            var rested = before.Where(unit => unit.IsAtRest).Select(unit => unit.Name).ToList();
            return Judged(after).Find(unit => unit.Active == "failed" && !rested.Contains(unit.Name)) is { } failed
                ? new ResourceResult(
                    Outcome.Failed, ResourceState.Stopped,
                    $"{failed.Name} has failed in its stop; see 'journalctl -u {failed.Name}'")
                : new ResourceResult(Outcome.Ok, ResourceState.Stopped);
        }

        if (own.Write(after[0]))
        {
            await TryReloadAsync(ct);
        }

        return new ResourceResult(
            Outcome.Failed, ResourceState.Failed,
            $"{left.Name} is {left.Active} after its stop: systemd's job ended with \"{job}\"; see 'journalctl -u {left.Name}'");
    }

    /// <param name="isKept">Whether the cluster keeps it here; it may have run before the cluster took it over.</param>
    /// <param name="isManaged">Whether the cluster may act on it here.</param>
    /// <param name="ct">Ends the wait for a unit that is on its way.</param>
    public async Task<ResourceResult> MonitorAsync(bool isKept, bool isManaged, CancellationToken ct)
    {
        var (found, state) = await JudgeAsync(isProbe: isManaged && !isKept, ct);
        var isChanged = found.State switch
        {
            ResourceState.Started => isKept && own.Write(state),
            // The report of a crash does not wait for a reload: the stop that follows guards the unit.
            ResourceState.Stopped => isManaged && !isKept && guard.Write(await bus.ReadWithPartsAsync(name, ct)),
            _ => false,
        };
        if (isChanged)
        {
            await TryReloadAsync(ct);
        }

        return isKept && found.Outcome == Outcome.NotRunning ? await ExplainAsync(state, found) : found;
    }

    /// <summary>Guards the unit of an init script that is stopped.</summary>
    public async Task GuardAsync(CancellationToken ct)
    {
        var all = await bus.ReadWithPartsAsync(name, ct);
        Names = [.. Judged(all).Select(one => one.Id)];
        if (guard.Write(all))
        {
            await bus.ReloadAsync(ct);
        }
    }

    /// <summary>Lets an init script start its unit.</summary>
    public async Task UnguardAsync(CancellationToken ct)
    {
        if (guard.Remove(await bus.ReadWithPartsAsync(name, ct)))
        {
            await bus.ReloadAsync(ct);
        }

        await triggers.ResumeAsync(name, ct);
    }

    /// <summary>Whether systemd says in time that the unit, or a part of it, runs or is about to.</summary>
    public async Task<bool> HasBegunAsync(TimeSpan patience)
    {
        using var limit = new CancellationTokenSource(patience);
        try
        {
            return Judged(await bus.ReadWithPartsAsync(name, limit.Token)).Exists(one => !one.IsAtRest);
        }
        catch (Exception e) when (e is DBusExceptionBase or OperationCanceledException)
        {
            return false;
        }
    }

    public async Task<ResourceResult> ReloadAsync(CancellationToken ct)
    {
        var job = await bus.RunJobAsync("ReloadUnit", name, ct);
        return job == "done"
            ? new ResourceResult(Outcome.Ok, ResourceState.Unspecified)
            : new ResourceResult(
                Outcome.Failed, ResourceState.Unspecified,
                $"systemd's job ended with \"{job}\"; see 'journalctl -u {name}'");
    }

    private async Task<ResourceResult> ExplainAsync(UnitState state, ResourceResult failure) =>
        state.Active == "failed" && Path.GetExtension(name) == UnitFiles.Service
            ? await UnitFailure.ExplainAsync(failure, name, bus)
            : failure;

    /// <summary>Changes the drop-ins for a start; returns whether systemd has yet to read that.</summary>
    private bool PrepareStart(List<UnitState> withParts)
    {
        var wasGuarded = guard.Remove(withParts);
        return own.Write(withParts[0]) || wasGuarded;
    }

    private string? BootWarning(UnitState state) =>
        (state.StartsAtBoot ? $"run 'systemctl disable {name}'" : files.GeneratorRemedy(name)) is { } remedy
            ? $"systemd starts {name} when the host boots, whatever the cluster says: {remedy} on each node"
            : null;

    /// <summary>Has systemd read the drop-in, where a refusal must not fail the operation.</summary>
    private async Task TryReloadAsync(CancellationToken ct)
    {
        try
        {
            await bus.ReloadAsync(ct);
        }
        catch (DBusErrorReplyException e) when (!SystemdBus.IsAbsence(e))
        {
            // /run is nearly full, or ReloadLimitBurst= is reached. systemd logs that, and the unit is not affected.
        }
    }

    /// <summary>
    /// A target does nothing itself, and stays active whatever becomes of its parts: it is judged by them. Another unit
    /// is not stopped while a service runs that starts and stops with it, unless that is a resource too.
    /// </summary>
    private List<UnitState> Judged(List<UnitState> withParts) =>
    [
        .. withParts.Where((part, index) => index == 0 || IsTarget
            || (!withParts[0].Runs && withParts[0].Wanted.Contains(part.Name) && !UnitOverride.Applies(part)
                && Path.GetExtension(part.Name) == UnitFiles.Service)),
    ];

    /// <summary>Waits for a unit that is on its way, except for a second copy, which may never get ready.</summary>
    private async Task<(ResourceResult Found, UnitState State)> JudgeAsync(bool isProbe, CancellationToken ct)
    {
        for (; ; await Task.Delay(LookInterval, ct))
        {
            var all = Judged(await bus.ReadWithPartsAsync(name, ct));
            if (all.TrueForAll(one => one.Judge() is not null))
            {
                return Judge(all);
            }

            if (isProbe && all.Find(one => one.Active == "activating") is { } second
                && await policy.RunsElsewhereAsync(name, ct))
            {
                var reason = $"systemd is starting {second.Name} here, while the cluster runs it on another node";
                return (new ResourceResult(Outcome.Failed, ResourceState.Failed, reason), all[0]);
            }
        }
    }

    private (ResourceResult Found, UnitState State) Judge(List<UnitState> all)
    {
        Names = [.. all.Select(one => one.Id)];
        var unit = all[0];
        IsInactive = unit.Active == "inactive";
        var odd = all.Skip(1).FirstOrDefault(
            part => unit.Runs ? part.Active == "failed" && unit.Wanted.Contains(part.Name) : part.Runs);
        var found = odd is null ? unit.Judge()! : new ResourceResult(
            Outcome.Failed, ResourceState.Failed,
            $"{name} is {unit.Active}, and its part {odd.Name} is {odd.Active}; see 'journalctl -u {odd.Name}'");
        return (found, unit);
    }

    /// <summary>Returns the unit and then its parts, once all have settled.</summary>
    private async Task<List<UnitState>> WaitForJobsAsync(CancellationToken ct)
    {
        while (true)
        {
            var all = await bus.ReadWithPartsAsync(name, ct);
            // A part that runs and has a job waits for its turn to stop.
            if (all.TrueForAll(unit => unit.Judge() is not null && !unit.HasJob))
            {
                return all;
            }

            await Task.Delay(LookInterval, ct);
        }
    }
}
