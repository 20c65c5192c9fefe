using System.Collections.Concurrent;
using Microkernel.EndToEnd.Hosts;

namespace Microkernel.EndToEnd.Chaos.Judging;

/// <summary>
/// Looks at all hosts again and again, and notes what is active on two of them. It knows nothing of the cluster
/// manager: it reads the kernel's own lists of processes, mounts and addresses; proc(5).
/// </summary>
public sealed class HostWatch : IAsyncDisposable
{
    private readonly CancellationTokenSource _end = new();
    private readonly ConcurrentQueue<string> _doubles = new();
    private readonly IActiveThings[] _hosts;
    private readonly Task _running;
    private long _looks;

    /// <summary>Starts to look.</summary>
    /// <param name="hosts">The hosts, on or off.</param>
    /// <param name="only">What is looked for.</param>
    /// <param name="pause">The time between two looks.</param>
    public HostWatch(IEnumerable<Host> hosts, OnlyOnce only, TimeSpan pause)
    {
        _hosts = [.. hosts.Select<Host, IActiveThings>(
            host => host.Spec.Machine is null ? new ActiveThings(host, only) : new ActiveOnMachine(host, only))];
        _running = Task.Run(() => RunAsync(pause));
    }

    /// <summary>Gets how often it has looked at all hosts.</summary>
    public long Looks => Interlocked.Read(ref _looks);

    /// <summary>Returns what was active twice since the last call, a line each.</summary>
    public IReadOnlyList<string> TakeDoubles()
    {
        var taken = new List<string>();
        while (_doubles.TryDequeue(out var found))
        {
            taken.Add(found);
        }

        return taken;
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _end.CancelAsync();
        try
        {
            await _running;
        }
        catch (OperationCanceledException)
        {
            // That is how it ends.
        }

        _end.Dispose();
    }

    private async Task RunAsync(TimeSpan pause)
    {
        var known = new HashSet<string>();
        while (true)
        {
            var now = new HashSet<string>();
            foreach (var found in await FindDoublesAsync())
            {
                // Told once for as long as it lasts.
                now.Add(found);
                if (!known.Contains(found))
                {
                    _doubles.Enqueue(found);
                }
            }

            known = now;
            Interlocked.Increment(ref _looks);
            await Task.Delay(pause, _end.Token);
        }
    }

    private async Task<IEnumerable<string>> FindDoublesAsync()
    {
        var seen = new Dictionary<string, (IActiveThings Host, string Identity)>();
        var doubles = new List<string>();
        foreach (var host in _hosts)
        {
            foreach (var (thing, identity) in await host.LookAsync(_end.Token))
            {
                // It may have moved between the two looks: only what is still there, and the same, was there all the
                // time.
                if (!seen.TryAdd(thing, (host, identity)) && seen[thing] is var (first, before)
                    && (await first.LookAsync(_end.Token)).GetValueOrDefault(thing) == before)
                {
                    doubles.Add($"{thing} was active on {first.Name} ({before}) and {host.Name} ({identity}) at once");
                }
            }
        }

        return doubles;
    }
}
