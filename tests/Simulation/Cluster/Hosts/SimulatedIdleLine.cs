using Microkernel.Kernel.Drivers;

namespace Simulation.Cluster.Hosts;

/// <summary>The connection on which an idle driver waits. It also closes when the core's process ends.</summary>
internal sealed class SimulatedIdleLine(SimulatedProcess core, TimeProvider time) : IIdleLine
{
    private readonly Signal _exited = new();
    private bool _isListening = true;
    private bool _isClosed;
    private Action? _closed;

    /// <summary>Connects the driver, unless the core has stopped listening.</summary>
    public bool TryConnect(Action closed)
    {
        if (_isListening)
        {
            _closed = closed;
            core.Ended.Register(Dispose);
        }

        return _isListening;
    }

    public void Exit() => _exited.Set();

    public bool TryAccept()
    {
        _isListening = false;
        return _closed is not null;
    }

    public Task WaitForExitAsync(CancellationToken ct) => _exited.WaitAsync(Timeout.InfiniteTimeSpan, time, ct);

    public void Dispose()
    {
        _isListening = false;
        if (!_isClosed)
        {
            _isClosed = true;
            _closed?.Invoke();
        }
    }
}
