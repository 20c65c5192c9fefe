using Microkernel.Driver.V1;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Reloads and restarts that the leader does not plan. To the leader both are a reload, so the instance keeps its claim
/// and what depends on it keeps running.
/// </summary>
internal sealed partial class ResourceWorker
{
    /// <summary>Has the service read its configuration. Returns why that has failed; it is not counted.</summary>
    /// <param name="order">Who asks, and whether it may be done.</param>
    /// <param name="reads">Whether a File counts as read afterwards.</param>
    public Task<string?> ReloadAsync(ReloadOrder order, Func<V1.FileSpec, bool> reads) => ActAsync(async () =>
    {
        order.Admit(Own);
        var request = OwnRequest(Order.Reload, order.Term, order.Reason);
        request.Notification["reload"] = "service";
        var reload = await runner.PrepareAsync(request, Record, isOfLeader: false);
        var before = Record.Clone();
        await BeginAsync(reload);
        var response = await runner.CallAsync(reload);
        var failure = Report(reload, response);
        foreach (var file in reload.Began.FilesOf(Name).Where(file => failure is null && reads(file.File)))
        {
            before.FileVersions[file.Name()] = reload.Definition.FileVersions[file.Name()];
        }

        Write(before);
        return failure;
    });

    /// <summary>Stops and starts it. Returns why that has failed.</summary>
    /// <remarks>After a failed stop a probe decides, so that no host is fenced while the service still runs.</remarks>
    public Task<string?> RestartAloneAsync(ReloadOrder order) => ActAsync(async () =>
    {
        order.Admit(Own);
        if (await files.PutAsync(tracker.Current.FilesOf(Name), stopping) is { } fileError)
        {
            return fileError;
        }

        var stop = await runner.PrepareAsync(OwnRequest(Order.Stop, order.Term, order.Reason), Record, false);
        var running = Record;
        Write(AsReload(ResourceOutcome.Begin(running, stop.Request, stop.Definition, runner.TimeoutOf(stop))));
        var response = await runner.StopAsync(stop, running);
        if (response.Outcome == Outcome.Failed)
        {
            // The stop of a hung unit fails, although systemd has killed it.
            response = await runner.StopAsync(stop.Then(Order.Stop, "again"), running);
        }

        if (Report(stop, response) is { } failure)
        {
            Write(ResourceOutcome.NotKnown(Record));
            return failure;
        }

        var now = ActionContext.Of(stop.Began, tracker.Current, instance, self, time);
        var stopped = ResourceOutcome.Apply(Record, stop.Definition, Order.Stop, response, now).Record;
        stopped.EndedByCheck = order.IsOfCheck;
        if (!order.MayStart())
        {
            Write(stopped, ClaimEvent.Stopped);
            return "it has stopped, and may no longer be started here";
        }

        var start = await runner.PrepareAsync(OwnRequest(Order.Start, order.Term, order.Reason), stopped, false);
        var starting = ResourceOutcome.Begin(stopped, start.Request, start.Definition, runner.TimeoutOf(start));
        Write(AsReload(starting));
        response = await runner.CallAsync(start);
        Write(starting);
        return End(start, response) is { Succeeded: false } end ? end.Reason : null;
    });

    /// <summary>A corrected File gets a new try at once, as a corrected parameter does.</summary>
    public void ForgetFailuresOfEarlierFiles()
    {
        if (HasFailedWithEarlierFiles())
        {
            context.Spawn(HandleAsync(() =>
            {
                if (HasFailedWithEarlierFiles())
                {
                    Write(ResourceOutcome.WithFailuresCleared(Record));
                }
            }));
        }

        bool HasFailedWithEarlierFiles() =>
            Own is { State: RecordedState.Stopped, FencedForStop: null, FailedAsPrimary: null } record
            && FailureCounts.LastOperation(record) is V1.Operation.Start or V1.Operation.Monitor
            && tracker.Current.FilesOf(Name).Any(
                file => Fingerprints.RevisionOf(file, tracker.Current) > record.LastFailure.Revision);
    }

    /// <summary>The real action stays the unfinished one, which the next core goes by.</summary>
    private static ResourceRecord AsReload(ResourceRecord begun) =>
        (InstanceState.Of(begun) with { Observed = RecordedState.Started, Pending = PendingOrder.Reload })
        .AppliedTo(begun);

    /// <summary>Records the end of a step as an event, and returns why it has failed.</summary>
    private string? Report(ActionStep step, Driver.V1.ExecuteResponse response)
    {
        var now = ActionContext.Of(step.Began, tracker.Current, instance, self, time);
        var failure = ResourceOutcome.Apply(Record, step.Definition, step.Kind, response, now).Failure;
        events.Record(OperationEvents.Ended(step.Kind, Name, response, failure));
        return failure?.Reason;
    }

    /// <summary>A File that was declared after the start has no version in the record yet.</summary>
    private void NoteFileVersions()
    {
        var snapshot = tracker.Current;
        if (Own is not { State: RecordedState.Started } running)
        {
            return;
        }

        var versions = snapshot.FilesOf(Name).Where(file => !running.FileVersions.ContainsKey(file.Name()))
            .ToDictionary(
                file => file.Name(),
                file => running.Files.Contains(Fingerprints.OfFile(file)) ? Fingerprints.VersionOf(file, snapshot) : 0);
        if (versions.Count > 0)
        {
            Write(new ResourceRecord(running) { FileVersions = { versions } });
        }
    }
}

/// <summary>A request to reload an instance, or to restart it alone.</summary>
/// <param name="Reason">For the events.</param>
/// <param name="Term">The leader's term.</param>
/// <param name="Admit">Throws if it may not be done with the record as it is in the worker's turn.</param>
/// <param name="MayStart">Whether the instance may still be started after its stop.</param>
internal sealed record ReloadOrder(string Reason, ulong Term, Action<ResourceRecord?> Admit, Func<bool> MayStart)
{
    /// <summary>Gets whether a failing check asks for it, which must never move the instance.</summary>
    public bool IsOfCheck { get; init; }
}
