using Grpc.Core;
using Microkernel.Core.Drivers.Swapping;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Threading;
using DriverState = Microkernel.V1.DriverState;

namespace Microkernel.Core.Drivers.Supervision;

/// <summary>Keeps one driver running, and swaps in its newer program.</summary>
internal sealed partial class SupervisedDriver(
    DriverManifest manifest, VersionInCharge inCharge, DriverRegistry registry, DriverLauncher launcher,
    DriverSwapper swapper, DriverMetrics metrics, DriverEvents events, KernelContext context, TimeProvider time,
    ILogger logger)
{
    private readonly RestartBackOff _backOff = new(time);
    private DriverProcess? _process;
    private DriverProgram? _tried = inCharge.Tried;
    private Task _swap = Task.CompletedTask;
    private Task<int>? _exited;
    private long? _silentSince;

    /// <summary>What it is started from; may change at any time.</summary>
    public DriverManifest Manifest { get; set; } = manifest;

    /// <summary>What is wrong, for people; empty when nothing is.</summary>
    public string Problem { get; private set; } = "";

    /// <summary>Does what is due. It reads files, so it runs outside the kernel's context.</summary>
    public void Poll(CancellationToken ct)
    {
        if (!_swap.IsCompleted)
        {
            return;
        }

        try
        {
            Find();
            if (_process is not null)
            {
                Watch(ct);
            }
            else if (_backOff.IsDue && registry.Active(Manifest.Name) is null)
            {
                Start();
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ToolStartException)
        {
            if (Problem != e.Message)
            {
                LogProblem(logger, Manifest.Name, e.Message);
            }

            Problem = e.Message;
            if (_process is null && _backOff.IsDue)
            {
                _backOff.Ended(Manifest);
            }
        }
    }

    /// <summary>Finds the process, also one that an earlier core has started; clears away those that have
    /// ended.</summary>
    private void Find()
    {
        var all = DriverProcess.ReadAll(registry.Folder, Manifest.Name);
        foreach (var dead in all.Where(process => !process.IsAlive))
        {
            dead.Forget(registry.Folder);
        }

        var living = all.Where(process => process.IsAlive).ToList();
        var acting = registry.Active(Manifest.Name)?.InstanceName;
        var found = living.FirstOrDefault(process => process.Instance == acting)
            ?? living.FirstOrDefault(process => process.Instance == _process?.Instance) ?? living.FirstOrDefault();
        if (found is null && _process is { } ended)
        {
            var code = _exited is { IsCompletedSuccessfully: true } ? $"exited with code {_exited.Result}" : "ended";
            var wait = _backOff.Ended(Manifest);
            LogEnded(logger, Manifest.Name, ended.ProcessId, code, wait.TotalSeconds);
            events.Ended(Manifest.Name, $"(pid {ended.ProcessId}) {code}", wait);
        }
        else if (found is not null && found.Instance != _process?.Instance)
        {
            LogFound(logger, Manifest.Name, found.Instance, found.ProcessId);
            _exited = null;
        }
        _process = found;
    }

    private void Start()
    {
        var program = inCharge.ToStart(Manifest);
        var before = _backOff.Restarts;
        _backOff.Started();
        if (_backOff.Restarts > before)
        {
            metrics.Restarted(Manifest.Name);
        }

        (_process, _exited) = launcher.Start(Manifest.Name, program, Manifest.Arguments, Manifest);
        Problem = "";
        _silentSince = null;
    }

    private void Watch(CancellationToken ct)
    {
        var state = registry.Find(Manifest.Name, _process!.Instance)?.State;
        if (state is DriverState.Active or DriverState.Observer)
        {
            _silentSince = null;
        }
        else
        {
            _silentSince ??= time.GetTimestamp();
        }

        if (_silentSince is { } since && time.GetElapsedTime(since) >= Manifest.Unresponsive)
        {
            LogUnresponsive(logger, Manifest.Name, _process!.ProcessId, Manifest.Unresponsive.TotalSeconds);
            ProcessTable.Kill(_process.ProcessId, _process.Started);
            _silentSince = null;
            return;
        }
        var wanted = DriverProgram.Newest(Manifest);
        if (state == DriverState.Active)
        {
            inCharge.Remember(_process.Program, _tried);
        }

        if (state != DriverState.Active || wanted == _tried || wanted == _process!.Program)
        {
            return;
        }

        // Looked at once: if it does not take over now, it will not by itself the next time either.
        _tried = wanted;
        if (Manifest.SwapsByItself)
        {
            _swap = SwapAsync(wanted, ct);
            context.Spawn(_swap);
        }
        else
        {
            LogWaitsForOperator(logger, Manifest.Name, wanted.Path);
        }
    }

    private async Task SwapAsync(DriverProgram wanted, CancellationToken ct)
    {
        try
        {
            var result = await swapper.SwapAsync(
                Manifest.Name, new SwapTarget(null, wanted), Manifest, onlyNewer: true, null, ct);
            Problem = result.Swapped ? "" : $"{wanted.Path} was not swapped in: {result.Reason}";
            if (result.Disagrees)
            {
                inCharge.Refuse(wanted);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            LogProblem(logger, Manifest.Name, e.Message);
        }
        catch (RpcException e)
        {
            // Another swap is under way: look again after it.
            _tried = null;
            LogProblem(logger, Manifest.Name, e.Status.Detail);
        }
    }

    [LoggerMessage(1034, LogLevel.Warning, "Driver {Name} (pid {Pid}) {How}; started again in {Seconds} s",
        EventName = "DriverEnded")]
    private static partial void LogEnded(ILogger logger, string name, int pid, string how, double seconds);

    [LoggerMessage(1035, LogLevel.Information, "Driver {Name} runs already: instance {Instance}, pid {Pid}",
        EventName = "DriverFound")]
    private static partial void LogFound(ILogger logger, string name, string instance, int pid);

    [LoggerMessage(1036, LogLevel.Error, "Driver {Name}: {Problem}", EventName = "DriverProblem")]
    private static partial void LogProblem(ILogger logger, string name, string problem);

    [LoggerMessage(1037, LogLevel.Error,
        "Driver {Name} (pid {Pid}) has not answered for {Seconds} s: it is killed and started again",
        EventName = "DriverUnresponsive")]
    private static partial void LogUnresponsive(ILogger logger, string name, int pid, double seconds);

    [LoggerMessage(1038, LogLevel.Information,
        "Driver {Name}: there is another program, {Path}; swap it in with 'mkctl driver swap'",
        EventName = "DriverSwapWaits")]
    private static partial void LogWaitsForOperator(ILogger logger, string name, string path);
}
