using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>Repeats the check of one run of an application until it is disposed.</summary>
internal sealed class RepeatedCheck : IDisposable
{
    /// <summary>So much sooner the next run follows a failure, which makes the times of an outage more exact.</summary>
    private const int HasteInDoubt = 4, HasteInFailure = 2;

    private readonly CancellationTokenSource _stop = new();
    private readonly TimeProvider _time;
    private readonly long _began;
    private volatile CheckCourse _course;

    public RepeatedCheck(ApplicationCheck check, TimeProvider time)
    {
        _time = time;
        _began = time.GetTimestamp();
        _course = new CheckCourse(check.StartTimeout.ToTimeSpan());
        Run = check.Run;
        var stop = _stop.Token;
        _ = Task.Run(() => RepeatAsync(check, stop), stop);
    }

    public ulong Run { get; }

    public CheckFinding? Finding => _course.FindingAt(Now);

    private TimeSpan Now => _time.GetElapsedTime(_began);

    public void Dispose()
    {
        _stop.Cancel();
        _stop.Dispose();
    }

    private async Task RepeatAsync(ApplicationCheck check, CancellationToken stop)
    {
        while (true)
        {
            var began = Now;
            _course = _course.After(await RunOnceAsync(check, stop), began);
            var haste = _course.IsInDoubt ? HasteInDoubt : _course.Failures > 0 ? HasteInFailure : 1;
            await Task.Delay(check.Interval.ToTimeSpan() / haste, _time, stop);
        }
    }

    private async Task<string?> RunOnceAsync(ApplicationCheck check, CancellationToken stop)
    {
        var timeout = check.Timeout.ToTimeSpan();
        using var timer = new CancellationTokenSource(timeout, _time);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(timer.Token, stop);
        try
        {
            var parameters = new AgentParameters(check.Parameters, new Dictionary<string, string>());
            var run = CheckAgents.Kinds.Single(kind => kind.Description.Name == check.Agent)
                .Prepare(new ParameterReader(parameters, node: ""), parameters);
            return ShellCommand.WithoutOutput(await run(deadline.Token));
        }
        catch (Exception e) when (!stop.IsCancellationRequested)
        {
            // Whatever goes wrong, an earlier pass must not remain the last word.
            return e is OperationCanceledException
                ? $"it took longer than {AgentDuration.Format(timeout)}"
                : ShellCommand.WithoutOutput(e.Message);
        }
    }
}
