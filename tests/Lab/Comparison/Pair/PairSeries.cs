using Microkernel.EndToEnd.Probing;
using Microkernel.EndToEnd.Processes;

namespace Microkernel.EndToEnd.Comparison.Pair;

/// <summary>Runs faults on one system in turn, and reuses a lab for as long as its cluster recovers.</summary>
internal sealed class PairSeries(IPairSystem system, Queue<PairFault> faults, Action<Outcome> report)
{
    private const int MaxErrors = 3;
    private static readonly TimeSpan RequestInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Less than the second after which TCP repeats its first packet.</summary>
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromMilliseconds(900);

    /// <summary>Runs the faults. A fault is never repeated, so an error of the lab leaves it unreported.</summary>
    public async Task RunAsync(CancellationToken ct)
    {
        for (var errors = 0; faults.Count > 0 && errors < MaxErrors;)
        {
            var options = new LabOptions { Topology = PairSite.Topology };
            try
            {
                await using var lab = await Lab.StartAsync(options with { KeepDirectory = true }, ct);
                lab.KeepDirectory = await UseAsync(new PairSite(lab), ct) || options.KeepDirectory;
            }
            catch (Exception e) when (e is CommandFailedException or InvalidOperationException or TimeoutException)
            {
                errors++;
                await Console.Error.WriteLineAsync(
                    $"{system.Name}: the lab {options.Directory} failed: {e.Message}", CancellationToken.None);
            }
        }
    }

    /// <summary>Returns whether the lab's logs are worth keeping.</summary>
    private async Task<bool> UseAsync(PairSite site, CancellationToken ct)
    {
        site.Log($"setting up {system.Name}");
        await site.StartAsync(ct);
        await system.SetUpAsync(site, ct);
        await using var client = await HttpProbe.StartAsync(
            site.Lab["client"], new Uri($"http://{PairSite.ServiceAddress}/"), RequestInterval, RequestTimeout);
        var trial = new PairTrial(site, system, client);
        var keepsLogs = false;
        while (faults.Count > 0)
        {
            if (!await trial.PrepareAsync(ct))
            {
                await trial.LogStatusAsync(ct);
                throw new TimeoutException($"The cluster did not become ready for fault {faults.Peek().Number}.");
            }

            var outcome = await trial.RunAsync(faults.Dequeue(), ct);
            report(outcome);
            if (outcome.KeepsLogs)
            {
                keepsLogs = true;
                await trial.LogStatusAsync(ct);
            }

            if (outcome.NeededPerson && site.Hosts.All(host => host.IsOn))
            {
                // A power button cannot fix this cluster.
                break;
            }
        }

        return keepsLogs;
    }
}
