using System.Diagnostics;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Probing;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Comparison.Pair;

/// <summary>Puts a cluster through faults, and measures what its client and its BMCs see.</summary>
internal sealed class PairTrial(PairSite site, IPairSystem system, HttpProbe client)
{
    /// <summary>Long enough for a fence agent that was still retrying to reach its BMC.</summary>
    private static readonly TimeSpan Stable = TimeSpan.FromSeconds(25);

    /// <summary>With <see cref="Stable"/>, long enough for a link that has returned to count as steady.</summary>
    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(20);

    private bool IsServing => client.Seen().TakeLast(4).Any(answer => answer.IsGood);

    /// <summary>Powers on the hosts that are off, and returns whether the cluster is then ready for a fault.</summary>
    public async Task<bool> PrepareAsync(CancellationToken ct)
    {
        foreach (var host in site.Hosts)
        {
            host.TurnOn();
        }

        if (!await RecoversAsync(TimeSpan.Zero, ct))
        {
            return false;
        }

        await site.WaitAsync(system.CleanUpAsync(site.Hosts[0].Host, ct), ct);
        return await RecoversAsync(Rest, ct);
    }

    public async Task<Outcome> RunAsync(PairFault fault, CancellationToken ct)
    {
        var name = client.Seen().Last(answer => answer.IsGood).Body;
        var serving = site.Hosts.Single(host => host.Host.Name == name);
        var standby = site.Hosts.Single(host => host != serving);
        serving.BmcDelay = TimeSpan.FromSeconds(fault.ServingBmc);
        standby.BmcDelay = TimeSpan.FromSeconds(fault.StandbyBmc);
        site.Fencings.Clear();
        site.Log($"{fault}; {name} serves");

        var start = Stopwatch.GetTimestamp();
        await InjectAsync(fault, fault.HitsServing ? serving : standby, ct);
        var recovered = await RecoversAsync(Stable, ct);
        var outcome = new Outcome(
            fault, WithoutServiceSince(start), [.. site.Fencings], !recovered, IsServing, site.Lab.Directory);
        site.Log(outcome.ToString());
        return outcome;
    }

    /// <summary>Records the state that a person would find.</summary>
    public async Task LogStatusAsync(CancellationToken ct)
    {
        foreach (var host in site.Hosts.Where(host => host.IsRunning).Select(host => host.Host))
        {
            var status = await new Terminal(host, Demo.Scenario.Patience, ct)
                .ShellAsync($"({system.StatusScript}) 2>&1 || true");
            site.Log($"{host.Name} reports:\n{status}");
        }
    }

    private async Task InjectAsync(PairFault fault, PoweredHost target, CancellationToken ct)
    {
        var links = site.Lab.Links;
        var unpowered = fault.Kind switch
        {
            FaultKind.Blackout => site.Hosts,
            FaultKind.PowerCut => [target],
            _ => [],
        };
        site.HasFault = true;
        await (fault.Kind switch
        {
            FaultKind.SwitchRestart => Task.WhenAll(site.Hosts.Select(host => links.IsolateAsync(host.Host.Name))),
            FaultKind.Unplugged => links.IsolateAsync(target.Host.Name),
            FaultKind.SlowBmcs => links.CutAsync("n1", "n2"),
            FaultKind.Freeze => target.FreezeAsync(ct),
            FaultKind.Panic => target.PanicAsync(ct),
            FaultKind.ServiceCable => links.UnplugAsync(target.Host.Name, LabTopology.Service),
            _ => Task.WhenAll(unpowered.Select(host => host.CutSupplyAsync(ct))),
        });
        await site.WaitAsync(Task.Delay(TimeSpan.FromSeconds(fault.Seconds), ct), ct);
        await Task.WhenAll(unpowered.Select(host => host.RestoreSupplyAsync(ct)).Append(links.HealAsync()));
        await target.ReviveAsync(ct);
        if (fault.Kind == FaultKind.ServiceCable && target.IsRunning)
        {
            await links.PlugAsync(target.Host.Name, LabTopology.Service);
        }

        site.HasFault = false;
        site.Log("the fault has ended");
    }

    private Task<bool> RecoversAsync(TimeSpan lasting, CancellationToken ct) =>
        site.ReachesAsync(async () => IsServing && await site.IsWholeAsync(system, ct), lasting, ct);

    /// <summary>Adds up the time from each failed request to the next request.</summary>
    private TimeSpan WithoutServiceSince(long start)
    {
        if (!client.IsAlive)
        {
            throw new InvalidOperationException("The client has ended, so the fault was not measured.");
        }

        var answers = client.Seen().Where(answer => answer.Sent >= start).OrderBy(answer => answer.Sent).ToList();
        return Stopwatch.GetElapsedTime(
            0, answers.Zip(answers.Skip(1), (answer, next) => answer.IsGood ? 0 : next.Sent - answer.Sent).Sum());
    }
}
