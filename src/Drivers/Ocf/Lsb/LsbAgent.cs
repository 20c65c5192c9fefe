using Microkernel.Driver;
using Microkernel.Driver.V1;
using Tmds.DBus.Protocol;

namespace Microkernel.Drivers.Ocf;

/// <summary>One init script (Linux Standard Base 3.1 and later, "Init Script Actions").</summary>
/// <remarks>
/// The standard says that starting what runs and stopping what does not are successes. Many scripts answer with an
/// error all the same; then the script's own status decides about a start. About a stop, the host has to agree
/// with it: see <see cref="StopEvidence"/>.
/// </remarks>
internal sealed class LsbAgent(string name, string path, FailureWatch watch, SystemdUnit? unit) : IResourceAgent
{
    public string Name => name;

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) =>
        ValueTask.FromResult(LsbHeader.Describe(name, path));

    public async Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        if (unit is not null && operation.Action == ResourceAction.Start)
        {
            await TryAsync(unit.UnguardAsync, operation, cancellationToken);
        }

        var result = await watch.RunAsync(operation, () => ActAsync(operation, cancellationToken), scriptUnit: unit);
        // The report of a crash does not wait for a reload: the stop that follows guards the unit.
        if (unit is not null && result.State == ResourceState.Stopped
            && operation.Action is ResourceAction.Stop or ResourceAction.Monitor
            && operation.Meta.GetValueOrDefault("interval", "") is "" or "0")
        {
            if (operation.Meta.GetValueOrDefault("is-managed") == "true")
            {
                await TryAsync(unit.GuardAsync, operation, cancellationToken);
            }

            await watch.WatchStoppedAsync(operation.Resource, unit);
        }

        return result;
    }

    private static async Task TryAsync(
        Func<CancellationToken, Task> ask, ResourceOperation operation, CancellationToken cancellationToken)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        patience.CancelAfter(operation.Timeout / 4);
        try
        {
            await ask(patience.Token);
        }
        catch (Exception e) when (e is DBusExceptionBase or OperationCanceledException)
        {
            // A script works without D-Bus.
        }
    }

    private async Task<ResourceResult> ActAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        if (operation.Parameters.Values.Count > 0)
        {
            throw new AgentArgumentException("parameters", "expected none: an init script takes no parameters");
        }

        try
        {
            if (AgentTest.ActionOf(operation) is { } tested)
            {
                return await TestAsync(tested, cancellationToken);
            }

            return operation.Action switch
            {
                ResourceAction.Start or ResourceAction.Stop => await ChangeAsync(operation, cancellationToken),
                ResourceAction.Monitor => LsbOutcome.OfStatus(await RunAsync("status", cancellationToken)),
                ResourceAction.Reload =>
                    LsbOutcome.OfChange(operation.Action, await RunAsync("reload", cancellationToken)),
                _ => new ResourceResult(
                    Outcome.FailedHere, ResourceState.Unspecified, $"init scripts have no action {operation.Action}"),
            };
        }
        catch (ToolStartException e)
        {
            return new ResourceResult(Outcome.FailedHere, e.StateFor(operation.Action), e.Message);
        }
    }

    private async Task<ResourceResult> TestAsync(string action, CancellationToken cancellationToken)
    {
        if (action == "monitor")
        {
            var status = await RunAsync("status", cancellationToken);
            return AgentTest.Report("status", status, LsbOutcome.OfStatus(status).State switch
            {
                ResourceState.Started => "running",
                ResourceState.Stopped => "not running",
                _ => "its state is unknown",
            });
        }
        if (action is not ("start" or "stop"))
        {
            throw new AgentArgumentException("action",
                $"got \"{action}\", expected start, stop or monitor: init scripts have no others");
        }

        var result = await RunAsync(action, cancellationToken);
        return AgentTest.Report(action, result, result.ExitCode == 0 ? "success" : "failed");
    }

    private async Task<ResourceResult> ChangeAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        var starts = operation.Action == ResourceAction.Start;
        var result = LsbOutcome.OfChange(
            operation.Action, await RunAsync(starts ? "start" : "stop", cancellationToken, operation));
        if (result.Outcome is Outcome.Ok or Outcome.TimedOut)
        {
            return result;
        }

        var status = LsbOutcome.OfStatus(await RunAsync("status", cancellationToken));
        var reached = starts ? Outcome.Ok : Outcome.NotRunning;
        // A status cut short by the deadline says nothing.
        if (status.Outcome != reached)
        {
            return result;
        }

        return result with
        {
            Outcome = starts ? Outcome.Ok : Outcome.Failed,
            State = status.State,
            Reason = $"it answered with exit code {result.ExitCode}, but its status says that it is "
                + (starts ? "running" : "stopped"),
        };
    }

    private Task<ToolResult> RunAsync(
        string action, CancellationToken cancellationToken, ResourceOperation? marked = null)
    {
        var environment = ToolEnvironment.Create();
        if (marked is not null)
        {
            environment[ResourceMark.ScriptVariable] = marked.Resource;
        }

        return Tool.RunAsync(
            new ToolRun
            {
                Path = path,
                Arguments = [action],
                Environment = environment,
                Tag = marked is null ? null : ResourceMark.For(marked),
                IgnoreBrokenPipe = true,
            },
            cancellationToken);
    }
}
