namespace Simulation.Cluster.Hosts;

/// <summary>The clock of a host as one of its processes has it; its time of day and its speed may be wrong.</summary>
internal sealed class HostTime(ClusterWorld world, SimulatedHost host, SimulatedProcess process) : TimeProvider
{
    /// <summary>The true time of day when a world begins.</summary>
    public static readonly DateTimeOffset Start = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public override long TimestampFrequency => 1000;

    public override long GetTimestamp() => (long)(world.NowMs * host.ClockRate);

    public override DateTimeOffset GetUtcNow() => Start.AddMilliseconds(world.NowMs) + host.ClockOffset;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        process.CheckThread();
        var timer = new HostTimer(world, host.ClockRate, process, callback, state);
        timer.Change(dueTime, period);
        return timer;
    }

    private sealed class HostTimer(
        ClusterWorld world, double rate, SimulatedProcess process, TimerCallback callback, object? state) : ITimer
    {
        private int _version;

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            _version++;
            if (dueTime != Timeout.InfiniteTimeSpan)
            {
                Plan(dueTime, period, _version);
            }

            return true;
        }

        public void Dispose() => _version++;

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }

        private void Plan(TimeSpan wait, TimeSpan period, int version) =>
            world.Events.Plan((long)Math.Ceiling(wait.TotalMilliseconds / rate), () =>
            {
                if (version != _version || !process.IsAlive)
                {
                    return;
                }

                if (period > TimeSpan.Zero)
                {
                    Plan(period, period, version);
                }

                // A paused process may have disposed it by the time that it continues.
                process.Tick(() =>
                {
                    if (version == _version)
                    {
                        callback(state);
                    }
                });
            });
    }
}
