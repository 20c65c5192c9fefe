using Grpc.Core;
using Microkernel.EndToEnd.Chaos.Faults;
using Microkernel.EndToEnd.Chaos.Judging;
using Microkernel.EndToEnd.Chaos.Site;

namespace Microkernel.EndToEnd.Chaos.Rounds;

/// <summary>Runs a round: a node fails, at some moment of that something else breaks, and all must come back.</summary>
/// <param name="site">The cluster.</param>
/// <param name="restarts">Whether many resources are restarted meanwhile.</param>
public sealed class RoundRunner(ChaosSite site, bool restarts)
{
    private static readonly TimeSpan StageTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan RecoveryTimeout = TimeSpan.FromSeconds(120);

    /// <summary>Gets the nodes that may be harmed.</summary>
    public IReadOnlyList<ChaosNode> Victims { get; init; } = site.Nodes;

    /// <summary>Runs it; returns when the cluster is well again, or cannot be waited for any longer.</summary>
    public async Task<RoundResult> RunAsync(Round round, CancellationToken cancellationToken)
    {
        var random = new Random(round.Seed);
        await using var clients = await RoundClients.StartAsync(site, round.Number, cancellationToken);
        var restarting = restarts ? site.RestartManyAsync(round.Number, cancellationToken) : Task.CompletedTask;
        var happened = await HarmAsync(round, random, cancellationToken);
        await restarting;
        Recovery? recovery = null;
        List<string> violations = [];
        try
        {
            recovery = await Recovery.WaitAsync(site, RecoveryTimeout, cancellationToken);
            violations.AddRange(await clients.JudgeAsync(cancellationToken));
        }
        catch (TimeoutException e)
        {
            violations.Add(e.Message);
        }

        violations.AddRange(site.Disks.Corruptions());
        violations.AddRange(site.Watch.TakeDoubles());
        return new RoundResult(round, happened, recovery, violations);
    }

    private async Task<string> HarmAsync(Round round, Random random, CancellationToken cancellationToken)
    {
        var nodes = Victims.ToList();
        var happened = "";
        if (round.Stage.Begins is { } begins)
        {
            // One that runs something, so that there is something to start elsewhere.
            var status = await nodes[0].StatusAsync(cancellationToken);
            var busy = nodes.Where(node => status.Resources.Any(one => one.Nodes.Contains(node.Name))).ToArray();
            var failing = busy[random.Next(busy.Length)];
            nodes.Remove(failing);
            using var events = await EventFeed.OpenAsync(nodes[random.Next(nodes.Count)], cancellationToken);
            await failing.Host.KillAsync(cancellationToken);
            var seen = await events.WaitForAsync(begins, StageTimeout);
            happened = $"{failing.Name} loses its power; {(seen ? "" : "not seen: ")}{round.Stage.Name}: ";
            // What follows an event within milliseconds is hit too.
            await Task.Delay(random.Next(100), cancellationToken);
        }

        var leader = await FindLeaderAsync(nodes, cancellationToken);
        var victim = nodes.FirstOrDefault(node => node.Name == leader == round.OnLeader) ?? nodes[0];
        var harm = await DoAsync(round.Fault, victim, random);
        var span = round.Fault.DurationMax - round.Fault.DurationMin;
        var duration = round.Fault.DurationMin + (span * random.NextDouble());
        await Task.Delay(duration, cancellationToken);
        await MendAsync(harm, cancellationToken);
        return $"{happened}{harm.What} on {victim.Name}, for {duration.TotalSeconds:0.0} s";
    }

    private async Task<Harm> DoAsync(Fault fault, ChaosNode victim, Random random)
    {
        try
        {
            return await fault.DoAsync(site, victim, random);
        }
        catch (InvalidOperationException e)
        {
            // The cluster may have fenced it a moment ago.
            return new Harm($"{fault.Name} comes too late ({e.Message.ReplaceLineEndings(" ")})");
        }
    }

    /// <summary>Switches hosts on as somebody would who finds them off, and repairs what takes that.</summary>
    private async Task MendAsync(Harm harm, CancellationToken cancellationToken)
    {
        for (var attempt = 1; ; attempt++)
        {
            await site.Lab.TurnOnAsync(cancellationToken);
            try
            {
                await (harm.MendAsync?.Invoke() ?? Task.CompletedTask);
                return;
            }
            catch (InvalidOperationException) when (attempt < 10)
            {
                // Fenced in this moment: it is switched on again.
                await Task.Delay(500, cancellationToken);
            }
        }
    }

    private static async Task<string> FindLeaderAsync(List<ChaosNode> nodes, CancellationToken cancellationToken)
    {
        foreach (var node in nodes)
        {
            try
            {
                if ((await node.StatusAsync(cancellationToken)).Leader is { Length: > 0 } leader)
                {
                    return leader;
                }
            }
            catch (RpcException)
            {
                // The next one may know.
            }
        }

        return nodes[0].Name;
    }
}
