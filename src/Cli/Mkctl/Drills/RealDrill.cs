using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands;
using Microkernel.V1;

namespace Microkernel.Cli.Drills;

/// <summary>Fences a host and measures how long what it ran is gone.</summary>
internal static class RealDrill
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>Waits until everything is back, or the user's patience has ended.</summary>
    /// <param name="session">The command's session; its server is on another host.</param>
    /// <param name="loss">The host, and what the drill expects to move.</param>
    /// <param name="probe">A client that has had its first answer; null for none.</param>
    /// <param name="cancellation">Ends the wait.</param>
    public static async Task<RealDrillReport> RunAsync(
        CommandSession session, DrillLoss loss, ClientProbe? probe, CancellationToken cancellation)
    {
        var time = session.Terminal.Time;
        using var probing = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var client = probe?.RunAsync(probing.Token) ?? Task.CompletedTask;
        try
        {
            var began = time.GetTimestamp();
            await FenceCommand.FenceAsync(
                session, new FenceRequest { Node = loss.Node, Reason = "a real drill", Force = session.IsForced },
                cancellation);
            var fenced = time.GetTimestamp();
            var report = new RealDrillReport
            {
                Node = loss.Node,
                FencedAfter = time.GetElapsedTime(began, fenced).ToDuration(),
                Outages = { loss.Moves.Select(move => new RealDrillOutage { Resource = move.Resource }) },
            };
            using var progress = new Progress(session, $"Waiting for what {loss.Node} ran");
            while (!report.Survived && time.GetElapsedTime(fenced) < WaitOption.TimeoutOf(session))
            {
                var looked = time.GetTimestamp();
                if (await WaitOption.TryStatusAsync(session, cancellation) is { Quorate: true } status)
                {
                    Note(report, loss, status, time.GetElapsedTime(began));
                    var down = report.Outages.Where(one => one.Outage is null).Select(one => one.Resource).ToList();
                    report.ClientOutage = down.Count == 0 ? probe?.GapIfAnsweredSince(fenced)?.ToDuration() : null;
                    report.Survived = down.Count == 0 && status.Transition is null
                        && (probe is null || report.ClientOutage is not null);
                    progress.Show(down.FirstOrDefault()
                        ?? "the client", (uint)(report.Outages.Count - down.Count), (uint)report.Outages.Count);
                }

                // The status of a large cluster takes its time, and the failover needs the processor.
                await Task.Delay(LookInterval + time.GetElapsedTime(looked), time, cancellation);
            }

            return report;
        }
        finally
        {
            await probing.CancelAsync();
            await client;
        }
    }

    /// <summary>
    /// What is restarted on another host runs at first, and goes down later: its outage ends when it is back the last
    /// time.
    /// </summary>
    private static void Note(RealDrillReport report, DrillLoss loss, GetStatusResponse status, TimeSpan passed)
    {
        foreach (var (move, outage) in loss.Moves.Zip(report.Outages))
        {
            outage.Node = status.BackOn(move) ?? string.Empty;
            outage.Outage = outage.Node.Length == 0 ? null : outage.Outage ?? passed.ToDuration();
        }
    }
}
