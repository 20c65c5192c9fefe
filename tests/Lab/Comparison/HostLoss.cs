using System.Diagnostics;
using System.Net.Sockets;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Probing;

namespace Microkernel.EndToEnd.Comparison;

/// <summary>Kills the host that serves, and measures by a client how long it takes until another one does.</summary>
/// <param name="lab">Has the hosts.</param>
/// <param name="waitUntilFormed">Waits until all hosts are online.</param>
internal sealed class HostLoss(Lab lab, Func<Task> waitUntilFormed)
{
    private const int Rounds = 5, OffPollMs = 20;

    /// <param name="settling">Time from a whole cluster to the next kill.</param>
    /// <param name="ct">Gives up.</param>
    public async Task<Figure[]> RunAsync(TimeSpan settling, CancellationToken ct)
    {
        var (address, service) = (new List<double>(), new List<double>());
        for (var round = 0; round < Rounds; round++)
        {
            await waitUntilFormed();
            await Task.Delay(settling, ct);
            await using var client = await Scenario.StartClientAsync(lab);
            var host = lab[client.Seen().Last(answer => answer.IsGood).Body!];
            var killed = await host.KillAsync(ct);
            while (await host.IsOnAsync(ct))
            {
                await Task.Delay(OffPollMs, ct);
            }

            var off = Stopwatch.GetTimestamp();
            var served = await client.WaitForAsync(
                answer => answer.IsGood && answer.Body != host.Name && answer.Sent > killed, Scenario.Patience);

            // The next host refuses connections until its server listens.
            var gone = await client.WaitForAsync(answer => answer.Sent > off && !Answers(answer), Scenario.Patience);
            var answered = client.Seen().Where(answer => answer.Sent > gone.Sent && Answers(answer))
                .Min(answer => answer.Ended);
            address.Add(Stopwatch.GetElapsedTime(killed, answered).TotalMilliseconds);
            service.Add(Stopwatch.GetElapsedTime(killed, served.Ended).TotalMilliseconds);
            await host.TurnOnAsync(ct);
        }

        return
        [
            Figure.Spread("host lost, until its address answers elsewhere", address),
            Figure.Spread("until its web server does", service),
        ];
    }

    /// <summary>The same for a host that keeps its power, while none of its processes runs.</summary>
    public async Task<Figure> HangAsync(TimeSpan settling, CancellationToken ct)
    {
        var service = new List<double>();
        for (var round = 0; round < Rounds; round++)
        {
            await waitUntilFormed();
            await Task.Delay(settling, ct);
            await using var client = await Scenario.StartClientAsync(lab);
            var host = lab[client.Seen().Last(answer => answer.IsGood).Body!];
            var began = Stopwatch.GetTimestamp();
            await Pauses.StandStillAsync(host, seconds: 60, ct);
            var served = await client.WaitForAsync(
                answer => answer.IsGood && answer.Body != host.Name && answer.Sent > began, Scenario.Patience);
            service.Add(Stopwatch.GetElapsedTime(began, served.Ended).TotalMilliseconds);
            await host.TurnOnAsync(ct);
        }

        return Figure.Spread("host hangs, until its web server answers elsewhere", service);
    }

    private static bool Answers(ProbeAnswer answer) =>
        answer.IsGood || answer.Problem == nameof(SocketError.ConnectionRefused);
}
