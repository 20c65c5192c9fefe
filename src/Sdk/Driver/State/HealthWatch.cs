using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>Tells the core whether what a driver needs of its host is there: programs, modules, daemons.</summary>
public sealed class HealthWatch : IDisposable
{
    private readonly CancellationTokenSource _ended = new();

    /// <summary>Looks now, and from then on after each interval.</summary>
    /// <param name="state">Is told what is missing.</param>
    /// <param name="interval">Time between two looks.</param>
    /// <param name="problems">
    /// Each gives a sentence that names what is missing and what to do, or null. When all are missing nothing works.
    /// </param>
    public HealthWatch(IStatePublisher state, TimeSpan interval, params IReadOnlyList<Func<string?>> problems)
    {
        ArgumentNullException.ThrowIfNull(state);
        state.Publish(Look(problems));
        _ = RunAsync(state, interval, problems, _ended.Token);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _ended.Cancel();
        _ended.Dispose();
    }

    private static async Task RunAsync(
        IStatePublisher state, TimeSpan interval, IReadOnlyList<Func<string?>> problems, CancellationToken ended)
    {
        while (true)
        {
            await Task.Delay(interval, ended);
            state.Publish(Look(problems));
        }
    }

    private static Health Look(IReadOnlyList<Func<string?>> problems)
    {
        var found = problems.Select(problem => problem()).OfType<string>().ToList();
        return new Health
        {
            State = found.Count == 0 ? Health.Types.State.Healthy
                : found.Count < problems.Count ? Health.Types.State.Degraded
                : Health.Types.State.Unhealthy,
            Problems = { found },
        };
    }
}
