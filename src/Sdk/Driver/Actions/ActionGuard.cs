using System.Collections.Concurrent;
using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>
/// Keeps an action apart from the processes of earlier ones on the same resource, also those of an earlier instance of
/// the driver, and lets nobody call the resource inactive while one of them lives.
/// </summary>
/// <remarks>Callers take turns for each resource.</remarks>
internal sealed class ActionGuard(ProgramRecords records, ActiveInstance instance, SoleInstance sole)
{
    /// <summary>
    /// How long a caller is kept waiting before it is refused; a core waits 5 s longer than an action may take.
    /// </summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    /// <summary>Time between two looks at processes that are not our children. They run by the host's clock.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>The action that is under way on each resource.</summary>
    private readonly ConcurrentDictionary<string, ActionScope> _acting = [];

    /// <summary>
    /// Refuses while an earlier action runs within its time: to wait for it would use up the time of this one.
    /// </summary>
    /// <exception cref="Grpc.Core.RpcException">UNAVAILABLE.</exception>
    public async Task AdmitAsync(string resource)
    {
        while (sole.AwaitsPredecessor)
        {
            await Task.Delay(Pause);
        }

        if (sole.HasUnseenRival)
        {
            throw DriverErrors.Unavailable(
                "an instance of this driver in another container has not handed over, and may still act: end it");
        }

        using var patience = new CancellationTokenSource(Patience);
        if ((await WaitAsync(resource, program => program.Runs, patience.Token))
            .Find(program => program.Runs) is not { } earlier)
        {
            return;
        }

        var seconds = Math.Max(earlier.Record.Deadline - HostProcess.Now, 0) / HostProcess.TicksPerSecond;
        throw DriverErrors.Unavailable(
            $"an earlier {earlier.Record.ActionName} of {resource} still runs as {earlier.Working[0]}, and has {seconds} s left: ask again");
    }

    /// <summary>Carries out an action when no earlier one works any more, and records its programs.</summary>
    /// <param name="operation">The action.</param>
    /// <param name="act">Asks the agent. A monitor or stop is repeated when processes have ended beside it.</param>
    /// <param name="deadline">Fires at the operation's timeout.</param>
    public async Task<ResourceResult> RunAsync(
        ResourceOperation operation, Func<Task<ResourceResult>> act, CancellationToken deadline)
    {
        using var scope = new ActionScope(records, operation);
        _acting[operation.Resource] = scope;
        try
        {
            return await ActAloneAsync(operation, act, deadline);
        }
        finally
        {
            _acting.TryRemove(operation.Resource, out _);
        }
    }

    /// <inheritdoc cref="ActionScope.SpareIfStarved"/>
    public bool SpareIfStarved(string resource) =>
        _acting.TryGetValue(resource, out var scope) && scope.SpareIfStarved();

    private async Task<ResourceResult> ActAloneAsync(
        ResourceOperation operation, Func<Task<ResourceResult>> act, CancellationToken deadline)
    {
        var earlier = await WaitAsync(operation.Resource, IsWorking, deadline);
        if (earlier.Exists(IsWorking))
        {
            return Unknown(Outcome.TimedOut, $"not begun within {operation.Timeout.TotalSeconds} s", earlier);
        }

        if (operation.Action is ResourceAction.Start or ResourceAction.Promote or ResourceAction.MigrateTo
            or ResourceAction.MigrateFrom && instance.IsReplaced)
        {
            return new ResourceResult(
                Outcome.Failed, ResourceState.Unspecified, "not begun: another instance of the driver has taken over");
        }

        var result = await act();
        // The resource is whole, so they are its daemons.
        if (result is { Outcome: Outcome.Ok, State: ResourceState.Started or ResourceState.Promoted }
            && operation.Action != ResourceAction.Demote)
        {
            earlier.ForEach(program => records.Remove(program.Record));
        }

        if (!SaysInactive(operation, result))
        {
            return result;
        }

        var isStop = operation.Action == ResourceAction.Stop;
        if (isStop)
        {
            earlier.ForEach(program => ProgramRemains.Kill(program.Record, ProgramPhase.Swept, records));
        }

        var living = await WaitAsync(operation.Resource, program => isStop && IsWorking(program), deadline);
        // What has ended beside the agent may have made the resource active after the agent looked.
        if (living.Count == 0 && earlier.Count > 0 && (isStop || operation.Action == ResourceAction.Monitor))
        {
            return await ActAloneAsync(operation, act, deadline);
        }

        if (living.Count == 0)
        {
            return result;
        }

        var said = result.Reason.Length > 0 ? result.Reason : "its agent reports it stopped";
        return Unknown(Outcome.Failed, said, living) with { Output = result.Output, Attributes = result.Attributes };
    }

    private static bool IsWorking(ProgramRemains program) => program.Working.Count > 0;

    private static bool SaysInactive(ResourceOperation operation, ResourceResult result) =>
        result.State == ResourceState.Stopped || result.Outcome == Outcome.NotRunning || result.IsDoubted
        || (operation.Action == ResourceAction.Stop && result.Outcome == Outcome.Ok);

    private static ResourceResult Unknown(Outcome outcome, string said, List<ProgramRemains> living)
    {
        var program = living.Find(IsWorking) ?? living[0];
        var how = program.Record.Phase != ProgramPhase.Started && IsWorking(program)
            ? "was killed and has not ended: it may hang on a disk or a network file system"
            : "still runs";
        return new ResourceResult(
            outcome, ResourceState.Unspecified,
            $"{said}; {program.All.First()} of an earlier {program.Record.ActionName} {how}");
    }

    /// <summary>Waits until no program is of a kind, or the time is up; gives those that have processes then.</summary>
    private async Task<List<ProgramRemains>> WaitAsync(
        string resource, Predicate<ProgramRemains> isWaitedFor, CancellationToken deadline)
    {
        while (true)
        {
            var living = Look(resource);
            if (!living.Exists(isWaitedFor) || deadline.IsCancellationRequested)
            {
                return living;
            }

            await Task.Delay(Pause, deadline).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>
    /// Finds the programs that have processes, kills those that are out of time, and forgets the others.
    /// </summary>
    private List<ProgramRemains> Look(string resource)
    {
        var recorded = records.Of(resource);
        if (recorded.Count == 0)
        {
            return [];
        }

        foreach (var record in recorded)
        {
            // A stop or a migration is waited for instead: to break it off could only do harm.
            var isAbandoned = record.Began <= sole.KilledAt
                && record.Action is ResourceAction.Start or ResourceAction.Promote;
            if (record.Phase == ProgramPhase.Started && (isAbandoned || record.Deadline < HostProcess.Now)
                && ProgramRemains.Of(record) is { Runs: true } late)
            {
                ProgramRemains.Kill(late.Record, ProgramPhase.Killed, records);
            }
        }

        var programs = records.Of(resource).ConvertAll(ProgramRemains.Of);
        foreach (var program in programs)
        {
            if (!program.All.Any())
            {
                records.Remove(program.Record);
            }
            // A process may have forked between the list and the signal.
            else if (program.Record.Phase != ProgramPhase.Started)
            {
                foreach (var process in program.Working)
                {
                    process.Kill();
                }
            }
        }
        return programs.FindAll(program => program.All.Any());
    }
}
