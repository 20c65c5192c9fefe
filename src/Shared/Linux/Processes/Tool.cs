namespace Microkernel.Linux;

/// <summary>Runs programs, each in a session and process group of its own.</summary>
/// <remarks>
/// What a program leaves running continues: it is in no group of ours, holds no file of ours but its output pipe, and
/// nothing kills it when the program succeeds or when the driver ends. Only a program that is out of time is killed,
/// with all of its session. A program of a resource action is recorded on the host before it starts, and its session
/// is also killed when a signal has ended it.
/// </remarks>
public static class Tool
{
    /// <summary>How long a killed program is waited for: longer means that it hangs in the kernel.</summary>
    private static readonly TimeSpan DeathTimeout = TimeSpan.FromSeconds(5);

    /// <summary>Runs a program to its end.</summary>
    /// <param name="run">What to run.</param>
    /// <param name="deadline">Fires when its time is up; the session is then killed.</param>
    /// <exception cref="ToolStartException">The program is not there or may not be run.</exception>
    public static async Task<ToolResult> RunAsync(ToolRun run, CancellationToken deadline)
    {
        ArgumentNullException.ThrowIfNull(run);
        if (deadline.IsCancellationRequested)
        {
            return new ToolResult { ExitCode = -1, TimedOut = true };
        }

        var action = ToolScope.Current;
        var recorded = action?.Record();
        var tail = new OutputTail();
        var data = new OutputHead(run.StandardOutputLimit);
        using var input = run.Input is null ? null : ToolPipe.ToChild();
        var output = ToolPipe.FromChild();
        var errors = run.SeparateOutput ? ToolPipe.FromChild() : null;
        ChildProcess child;
        try
        {
            // A change must not be cut short by SIGPIPE when the driver dies; a look may.
            if (action is { Changes: true })
            {
                output.OutliveThisProcess();
                errors?.OutliveThisProcess();
            }
            child = ChildReaper.Shared.Start(
                run, recorded?.Marked(run.Environment) ?? run.Environment, input?.ChildHandle, output.ChildHandle,
                (errors ?? output).ChildHandle);
        }
        catch
        {
            recorded?.Finished();
            output.Dispose();
            errors?.Dispose();
            throw;
        }
        recorded?.Started(child.ProcessId);
        input?.CloseChildHandle();
        output.Follow(run.SeparateOutput ? data.Append : tail.Append);
        errors?.Follow(tail.Append);
        var feeding = input?.FeedAsync(run.Input!, deadline) ?? Task.CompletedTask;
        var (timedOut, status) = await WaitAsync(child, recorded, deadline);
        await output.FinishAsync();
        if (errors is not null)
        {
            await errors.FinishAsync();
        }

        input?.Dispose();
        await feeding;
        var mask = new SecretMask(run.Secrets);
        return new ToolResult
        {
            ExitCode = status?.ExitCode ?? -1,
            Signal = status?.Signal ?? 0,
            TimedOut = timedOut,
            Lingers = status is null,
            Output = tail.Text(mask),
            WholeOutput = tail.Text(mask, OutputTail.WholeBytesMax),
            StandardOutput = data.Text,
            StandardOutputCut = data.IsCut,
        };
    }

    private static async Task<(bool TimedOut, ExitStatus? Status)> WaitAsync(
        ChildProcess child, IRecordedProgram? recorded, CancellationToken deadline)
    {
        try
        {
            var status = await child.Exited.WaitAsync(deadline);
            if (status.Signal == 0)
            {
                recorded?.Finished();
            }
            else
            {
                recorded?.Kill();
            }

            return (false, status);
        }
        catch (OperationCanceledException)
        {
            // Below.
        }
        recorded?.Kill();
        ChildReaper.Shared.KillSession(child);
        try
        {
            return (true, await child.Exited.WaitAsync(DeathTimeout, CancellationToken.None));
        }
        catch (TimeoutException)
        {
            return (true, null);
        }
    }
}
