using System.Threading.Channels;
using Microkernel.Driver.V1;
using Microsoft.Extensions.Logging;

namespace Microkernel.Driver;

/// <summary>Runs a driver's <see cref="IHostCheck"/>, one resource at a time, and publishes the findings.</summary>
internal sealed partial class HostChecker : IDisposable
{
    private readonly IHostCheck _check;
    private readonly CheckedResources _resources;
    private readonly StateHub _state;
    private readonly DriverSetup _setup;
    private readonly ITimer _timer;
    private readonly CancellationTokenSource _ended = new();
    private readonly Channel<string> _due = Channel.CreateBounded<string>(AdoptRequests.ResourcesMax);

    public HostChecker(IHostCheck check, CheckedResources resources, StateHub state, DriverSetup setup)
    {
        _check = check;
        _resources = resources;
        _state = state;
        _setup = setup;
        setup.Session.Activated += resources.Load;
        _timer = setup.Time.CreateTimer(_ => BeginRound(), null, check.Interval, check.Interval);
        _ = RunAsync(_ended.Token);
    }

    /// <summary>Learns a resource's definition from an operation, and has a new one checked now.</summary>
    public void Follow(ResourceOperation operation)
    {
        if (operation.Action is not (ResourceAction.Monitor or ResourceAction.Start or ResourceAction.Reload))
        {
            return;
        }

        var name = operation.Resource.Split(':')[0];
        var hasChanged = _check.Concerns(operation.Agent) ? _resources.Set(name, operation) : _resources.Remove(name);
        if (hasChanged)
        {
            _due.Writer.TryWrite(name);
        }
    }

    public void Dispose()
    {
        _timer.Dispose();
        if (_due.Writer.TryComplete())
        {
            _ended.Cancel();
            _ended.Dispose();
        }
    }

    private void BeginRound()
    {
        if (!_setup.Session.IsActive || _due.Reader.Count > 0)
        {
            return;
        }

        foreach (var name in _resources.Names)
        {
            _due.Writer.TryWrite(name);
        }
    }

    private async Task RunAsync(CancellationToken ended)
    {
        var logger = _setup.Loggers.CreateLogger<HostChecker>();
        await foreach (var name in _due.Reader.ReadAllAsync(ended))
        {
            try
            {
                var found = _resources.Find(name) is { } resource ? await _check.CheckAsync(resource, ended) : new();
                _state.PublishEvenIfEmpty(ResourceObstacle.Attribute(name, found.Obstacle));
                _state.PublishEvenIfEmpty(new() { Name = $"boot:{name}", Value = found.BootRemedy ?? "" });
                if (found.Attribute is { } attribute)
                {
                    _state.PublishEvenIfEmpty(attribute);
                }
            }
            catch (Exception e) when (!ended.IsCancellationRequested)
            {
                LogFailed(logger, name, e.Message);
            }
        }
    }

    [LoggerMessage(
        190, LogLevel.Debug, "This host could not be checked for {Resource}: {Reason}", EventName = "HostCheckFailed")]
    private static partial void LogFailed(ILogger logger, string resource, string reason);
}
