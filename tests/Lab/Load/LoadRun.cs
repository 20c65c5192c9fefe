using Microkernel.EndToEnd.Load.Phases;
using Microkernel.EndToEnd.Load.Subjects;

namespace Microkernel.EndToEnd.Load;

/// <summary>Runs phases on one cluster, and on a new one after a missed bar; prints a line for each.</summary>
/// <param name="options">How much, and for how long.</param>
/// <param name="tell">Gets each line.</param>
public sealed class LoadRun(LoadOptions options, Action<string> tell)
{
    private static readonly Dictionary<char, Func<LoadPhases, Task<PhaseResult>>> All = new()
    {
        ['a'] = phases => phases.BusyAsync(),
        ['b'] = phases => phases.ApplyAsync(),
        ['c'] = phases => phases.RestartAsync(),
        ['d'] = phases => phases.SlowDiskAsync(),
        ['e'] = phases => phases.RestartCoreAsync(),
        ['f'] = phases => phases.KillHostAsync(),
    };

    /// <summary>Runs them; returns whether the cluster was as it must be in all of them.</summary>
    /// <param name="letters">The phases, as <c>abc</c>.</param>
    /// <param name="besidePacemaker">Whether phase (b) follows on Pacemaker, which is not judged.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public async Task<bool> RunAsync(string letters, bool besidePacemaker, CancellationToken cancellationToken)
    {
        if (letters.FirstOrDefault(letter => !All.ContainsKey(letter)) is not '\0' and var unknown)
        {
            throw new ArgumentException(
                $"There is no phase '{unknown}', only {string.Join(", ", All.Keys)}.", nameof(letters));
        }

        tell(ResultTable.Head);
        var good = true;
        var left = new Queue<char>(letters);
        while (left.Count > 0)
        {
            good &= await RunOnOneClusterAsync(left, cancellationToken);
        }

        if (besidePacemaker)
        {
            if (PacemakerSubject.Missing() is { } missing)
            {
                throw new InvalidOperationException(missing);
            }

            await using var peer = await PacemakerSubject.StartAsync(cancellationToken);
            await using var measurement = await Measurement.StartAsync(peer, options.AnswerTimeout, cancellationToken);
            tell(ResultTable.Line(await new LoadPhases(peer, measurement, options, cancellationToken).ApplyAsync()));
            peer.Lab.KeepDirectory = options.KeepLogs;
        }

        return good;
    }

    /// <summary>Takes phases until none is left or one missed the bar; returns whether none did.</summary>
    private async Task<bool> RunOnOneClusterAsync(Queue<char> left, CancellationToken cancellationToken)
    {
        await using var subject = await MicrokernelSubject.StartAsync(
            hasOwnDisks: left.Contains('d'), cancellationToken);
        await using var measurement = await Measurement.StartAsync(subject, options.AnswerTimeout, cancellationToken);
        var phases = new LoadPhases(subject, measurement, options, cancellationToken);
        while (left.TryDequeue(out var letter))
        {
            var result = await All[letter](phases);
            tell(ResultTable.Line(result));
            if (!result.IsGood)
            {
                await Console.Error.WriteLineAsync($"Logs: {subject.Lab.Directory}", CancellationToken.None);
                return false;
            }
        }

        subject.Lab.KeepDirectory = options.KeepLogs;
        return true;
    }
}
