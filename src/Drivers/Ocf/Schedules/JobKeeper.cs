using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Takes the steps of one scheduled job. A run is claimed in the store before it is launched, and a claim is launched
/// at most once, so no date has two runs.
/// </summary>
/// <param name="operation">The action in which the steps are taken.</param>
/// <param name="host">This host.</param>
/// <param name="unlaunched">For each job, a run that this host may have claimed, but has not launched.</param>
/// <param name="time">The clock.</param>
internal sealed class JobKeeper(ResourceOperation operation, IJobHost host, ResourceNotes unlaunched, TimeProvider time)
{
    /// <summary>Without a quorum, the stop of the job's group waits for a call of the store.</summary>
    private static readonly TimeSpan StorePatience = TimeSpan.FromSeconds(2);

    private readonly string _job = operation.Resource;
    private readonly JobSettings _settings = JobSettings.Read(operation.Parameters, operation.Node);
    private string _stored = "";

    /// <summary>Two units may have to end, and a stop that runs out of time gets the host fenced.</summary>
    private TimeSpan StopPatience => operation.Timeout / 3;

    /// <summary>Records how the last run has ended, and begins the next if it is due or wanted.</summary>
    /// <exception cref="OperationCanceledException">The store does not answer.</exception>
    public async Task<JobRecord> AdvanceAsync(bool runsNow, CancellationToken ct)
    {
        var now = time.GetUtcNow();
        var record = await SettleAsync(ct);
        var history = operation.Meta.GetValueOrDefault("history") + operation.Meta.GetValueOrDefault("created");
        if (record is null || record.Calendar != _settings.Calendar || record.History != history)
        {
            // Its earlier dates may have had their runs, or belong to a deleted job of the same name.
            var next = await host.NextDateAsync(_settings.Calendar, host.Zone, now, ct);
            var isRestored = record?.History != history;
            record = new(_settings.Calendar, host.Zone, history, next) { Last = isRestored ? null : record!.Last };
            await WriteAsync(record, ct);
        }

        var repeats = _settings.IsRepeatable && record.Last?.Outcome == JobOutcome.CutOff;
        if (record.IsDue(now) || repeats || (runsNow && record.Last?.Outcome != JobOutcome.Running))
        {
            record = await ClaimAsync(record, now, ct);
        }

        if (record.Last is { Outcome: JobOutcome.Running } run && unlaunched.Find(_job) == run.Id)
        {
            await host.RemoveAsync(_job, unit: null, StopPatience, ct);
            unlaunched.Remove(_job);
            await host.LaunchAsync(_job, run.Id, _settings, ct);
        }

        return record;
    }

    /// <summary>Ends a run that is under way. One that has ended is recorded first, if the store answers.</summary>
    public async Task StopAsync(CancellationToken ct)
    {
        unlaunched.Remove(_job);
        var unit = await host.ReadUnitAsync(_job, ct);
        if (unit.Outcome == JobOutcome.Running)
        {
            await host.RemoveAsync(_job, _settings.Unit, StopPatience, ct);
        }
        else if (unit.Run is not null)
        {
            await ((Task)SettleAsync(ct)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<JobRecord?> SettleAsync(CancellationToken ct)
    {
        var unit = await host.ReadUnitAsync(_job, ct);
        var claimed = unlaunched.Find(_job);
        _stored = await ChangeAsync(text => JobRecord.Parse(text)?.Settled(unit, claimed).ToText() ?? "", ct);
        var record = JobRecord.Parse(_stored);
        if (unit.Run is not null && unit.Outcome != JobOutcome.Running)
        {
            await host.RemoveAsync(_job, unit: null, StopPatience, ct);
        }

        return record;
    }

    private async Task<JobRecord> ClaimAsync(JobRecord record, DateTimeOffset now, CancellationToken ct)
    {
        var run = new JobRun($"{Guid.NewGuid():N}", operation.Node, now);
        record = record.Next is { } due && due <= now
            ? record.Claimed(run, await NextAfterAsync(due), await NextAfterAsync(now))
            : record with { Last = run, Missed = null };
        unlaunched.Write(_job, run.Id);
        await WriteAsync(record, ct);
        return record;

        Task<DateTimeOffset?> NextAfterAsync(DateTimeOffset after) =>
            host.NextDateAsync(record.Calendar, record.Zone, after, ct);
    }

    private async Task WriteAsync(JobRecord record, CancellationToken ct)
    {
        var (read, written) = (_stored, record.ToText());
        _stored = await ChangeAsync(text => text == read ? written : text, ct);
        if (_stored != written)
        {
            throw new ResourceActionException(Driver.V1.Outcome.Failed, "another host has changed its record");
        }
    }

    private async Task<string> ChangeAsync(Func<string, string> change, CancellationToken ct)
    {
        using var timer = new CancellationTokenSource(StorePatience, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(timer.Token, ct);
        return await host.ChangeRecordAsync(_job, change, limit.Token);
    }
}
