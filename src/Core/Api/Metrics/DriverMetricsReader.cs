using System.Collections.Concurrent;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using DriverState = Microkernel.V1.DriverState;

namespace Microkernel.Api.Metrics;

/// <summary>Reads the metrics of the active drivers.</summary>
internal sealed class DriverMetricsReader(DriverRegistry registry)
{
    /// <summary>A driver that takes longer is left out: the core's own metrics must not wait for it.</summary>
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(1);

    /// <summary>
    /// One that took longer the last time is waited for only so long, until it has answered in time again.
    /// </summary>
    private static readonly TimeSpan ShortTimeout = TimeSpan.FromMilliseconds(50);

    private readonly ConcurrentDictionary<string, bool> _late = new(StringComparer.Ordinal);

    /// <summary>Reads all drivers side by side.</summary>
    public async Task<IReadOnlyList<DriverSamples>> ReadAsync(CancellationToken ct)
    {
        var names = registry.Drivers.Where(driver => driver.State == DriverState.Active)
            .Select(driver => driver.Name).Distinct();
        return await Task.WhenAll(names.Select(name => AskAsync(name, ct)));
    }

    private async Task<DriverSamples> AskAsync(string name, CancellationToken ct)
    {
        var answer = FetchAsync(name);
        try
        {
            return await answer.WaitAsync(_late.ContainsKey(name) ? ShortTimeout : Timeout.InfiniteTimeSpan, ct);
        }
        catch (TimeoutException)
        {
            return new DriverSamples(name, []);
        }
    }

    /// <summary>Goes on when nobody waits for it any more, to see whether the driver is in time again.</summary>
    private async Task<DriverSamples> FetchAsync(string name)
    {
        if (registry.Active(name) is not { IsIdle: false } driver)
        {
            return new DriverSamples(name, []);
        }

        try
        {
            var response = await driver.Control.GetMetricsAsync(
                new GetMetricsRequest(), deadline: DateTime.UtcNow + WaitTimeout);
            _late.TryRemove(name, out _);
            return new DriverSamples(name, response.Metrics);
        }
        catch (RpcException e)
        {
            if (e.StatusCode == StatusCode.DeadlineExceeded)
            {
                _late[name] = true;
            }

            return new DriverSamples(name, []);
        }
    }
}

/// <summary>The metrics of one driver.</summary>
internal sealed record DriverSamples(string Driver, IReadOnlyList<Metric> Metrics);
