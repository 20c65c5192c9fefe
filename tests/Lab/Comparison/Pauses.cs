using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Hosts;

namespace Microkernel.EndToEnd.Comparison;

/// <summary>Cuts hosts off and has them stand still, and counts on the hosts what that has cost.</summary>
/// <param name="lab">Has the hosts.</param>
/// <param name="hosts">The nodes.</param>
/// <param name="leader">Names the node that leads now.</param>
/// <param name="waitUntilFormed">Waits until all hosts are online.</param>
internal sealed class Pauses(Lab lab, IReadOnlyList<Host> hosts, Func<Task<string>> leader, Func<Task> waitUntilFormed)
{
    /// <summary>The host's boot, and its web server.</summary>
    private static readonly string[] ReadState = ["cat", "/proc/sys/kernel/random/boot_id", "/run/httpd.pid"];
    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(2);

    /// <summary>Stops every process of a host for a time, or until the host is switched off.</summary>
    public static Task StandStillAsync(Host host, int seconds, CancellationToken ct) => host.ExecuteAsync(
        ["sh", "-c", $"kill -STOP -1; sleep {seconds}; kill -CONT -1"], TimeSpan.FromSeconds(seconds + 30), ct);

    /// <summary>Each 20 rounds have every length from 1 to 5 s, as cut and as pause, of leader and follower.</summary>
    public async Task<Figure> RunAsync(int rounds, CancellationToken ct)
    {
        var fenced = 0;
        var restarted = 0;
        var before = await StatesAsync(ct);
        for (var round = 0; round < rounds; round++)
        {
            var leading = await leader();
            var followers = hosts.Where(one => one.Name != leading).ToList();
            var host = round % 2 == 0 ? lab[leading] : followers[round / 4 % followers.Count];
            var seconds = 5 - round % 5;
            var isCut = round % 4 < 2;
            await (isCut ? CutAsync(host, seconds, ct) : StandStillAsync(host, seconds, ct));
            await Task.Delay(Rest, ct);
            var after = await StatesAsync(ct);
            fenced += before.Zip(after).Count(state => state.First[0] != state.Second[0]);
            restarted += before.Zip(after).Any(state => state.First[1] != state.Second[1]) ? 1 : 0;
            before = after;
            await Console.Error.WriteLineAsync(
                $"{round + 1}: {(isCut ? "cut" : "pause")} of {host.Name}, {seconds} s; {fenced} fenced so far",
                CancellationToken.None);
        }

        return Figure.Of($"{rounds} cuts and pauses of 1 to 5 s", $"{fenced} hosts fenced, {restarted} restarts");
    }

    private async Task CutAsync(Host host, int seconds, CancellationToken ct)
    {
        await lab.Links.IsolateAsync(host.Name);
        await Task.Delay(TimeSpan.FromSeconds(seconds), ct);
        await lab.Links.HealAsync();
    }

    private async Task<string[][]> StatesAsync(CancellationToken ct)
    {
        await lab.TurnOnAsync(ct);
        await waitUntilFormed();
        await using var served = await Scenario.StartClientAsync(lab);
        return await Task.WhenAll(hosts.Select(async host =>
            ((await host.ExecuteAsync(ReadState, null, ct)).Output + '\n').Split('\n')));
    }
}
