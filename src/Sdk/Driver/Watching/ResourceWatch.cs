using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>
/// Looks at the resources that run here whenever something may have changed, and tells the core what became of them.
/// </summary>
/// <remarks>
/// Looks are cheap reads of what the kernel or a daemon says anyway. They come when <see cref="Wake"/> is called, as at
/// an event of the kernel, and after the interval at the latest. Thread-safe.
/// </remarks>
/// <typeparam name="T">What a look needs to know of a resource.</typeparam>
public sealed class ResourceWatch<T> : IDisposable
    where T : class
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, T> _resources = new(StringComparer.Ordinal);
    private readonly SemaphoreSlim _wake = new(0);
    private readonly CancellationTokenSource _ended = new();
    private readonly IStatePublisher _state;
    private readonly Func<T, CancellationToken, Task<ResourceResult>> _look;

    /// <summary>Begins to watch; there is nothing to look at yet.</summary>
    /// <param name="state">Is told what is seen.</param>
    /// <param name="interval">Longest time between two looks.</param>
    /// <param name="look">Looks at one resource and changes nothing; an exception is a failed look.</param>
    public ResourceWatch(
        IStatePublisher state, TimeSpan interval, Func<T, CancellationToken, Task<ResourceResult>> look)
    {
        (_state, _look) = (state, look);
        _ = RunAsync(interval, _ended.Token);
    }

    /// <summary>What is known of the resources that are watched.</summary>
    public IReadOnlyList<T> Resources
    {
        get
        {
            lock (_lock)
            {
                return [.. _resources.Values];
            }
        }
    }

    /// <summary>Watches a resource from now on, or by what is newly known of it.</summary>
    public void Set(string resource, T known)
    {
        lock (_lock)
        {
            _resources[resource] = known;
        }
    }

    /// <summary>Watches a resource no more, as before it is stopped.</summary>
    public void Remove(string resource)
    {
        lock (_lock)
        {
            _resources.Remove(resource);
        }
    }

    /// <summary>Has everything looked at now.</summary>
    public void Wake()
    {
        if (_wake.CurrentCount == 0)
        {
            _wake.Release();
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _ended.Cancel();
        _ended.Dispose();
    }

    private async Task RunAsync(TimeSpan interval, CancellationToken ended)
    {
        while (true)
        {
            await _wake.WaitAsync(interval, ended);
            List<KeyValuePair<string, T>> resources;
            lock (_lock)
            {
                resources = [.. _resources];
            }

            foreach (var (resource, known) in resources)
            {
                Publish(resource, known, await LookAsync(known, ended));
            }
        }
    }

    private async Task<ResourceResult> LookAsync(T known, CancellationToken ended)
    {
        try
        {
            return await _look(known, ended);
        }
        catch (ResourceActionException e)
        {
            return e.Result;
        }
        catch (Exception e) when (e is not OperationCanceledException || !ended.IsCancellationRequested)
        {
            return new ResourceResult(Outcome.Failed, ResourceState.Unspecified, e.Message);
        }
    }

    private void Publish(string resource, T known, ResourceResult seen)
    {
        if (seen.State == ResourceState.Unspecified)
        {
            return;
        }

        // What was seen before a stop, or a new start, says nothing of what is after it.
        lock (_lock)
        {
            if (_resources.GetValueOrDefault(resource) != known)
            {
                return;
            }

            _state.Publish(new ResourceChange { Resource = resource, State = seen.State, Reason = seen.Reason });
            foreach (var attribute in seen.Attributes)
            {
                _state.Publish(attribute);
            }
        }
    }
}
