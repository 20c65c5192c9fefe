using System.Diagnostics;
using System.Globalization;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Processes;
using static Microkernel.EndToEnd.Comparison.Figure;

namespace Microkernel.EndToEnd.Comparison;

/// <summary>How an administrator uses a cluster manager, in the words of a shell.</summary>
/// <param name="Status">Shows the status.</param>
/// <param name="Document">A format of printf(1) for /run/change, which sets the stickiness of the web server to a
/// number.</param>
/// <param name="Change">Applies /run/change.</param>
/// <param name="Set">Sets that stickiness to $number without a file.</param>
internal sealed record Commands(string Status, string Document, string Change, string Set);

/// <summary>Measures a cluster manager that runs the lab's web server, by what its hosts show.</summary>
internal sealed class Trial(IReadOnlyList<Host> hosts, Commands commands)
{
    public const int ManyResources = 200;

    private const int CommandsPerHost = 10;
    private const string PidFile = "/run/httpd.pid", Noticed = "/run/noticed";

    /// <summary>Unused sidecars are idle by then, and the rest holds each duty of a minute once.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(60), Rest = TimeSpan.FromSeconds(60);

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    /// <summary>Seconds from a start to the next kill: spread evenly over the 10 s between two monitors.</summary>
    private static readonly int[] Lifetimes = [1, 3, 5, 7, 9];

    public async Task<List<Figure>> RunAsync(CancellationToken ct)
    {
        int[] firsts = await Task.WhenAll(hosts.Select(host => host.FirstProcessAsync(ct)));
        await WaitAsync(() => firsts.Any(first => File.Exists(On(first, PidFile))), "the web server runs", ct);
        await Task.Delay(Settling, ct);
        var rest = await RestAsync(firsts, ct);
        var (status, change) = (await TimeAsync(commands.Status, ct), await TimeAsync(commands.Change, ct));
        return
        [
            Spread("status", status), Spread("status on the first node", status[..CommandsPerHost]),
            Spread("one change", change), Spread("set", await TimeAsync(commands.Set, ct)), .. rest,
            .. await KillAsync(firsts, ct),
        ];
    }

    /// <summary>Times the commands once the <see cref="ManyResources"/> that were declared are running.</summary>
    public async Task<Figure[]> WithManyAsync(CancellationToken ct)
    {
        int[] firsts = await Task.WhenAll(hosts.Select(host => host.FirstProcessAsync(ct)));
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(10 * Patience);
        while (firsts.Sum(first => Directory.GetFiles(On(first, "/run"), "load-*").Length) < ManyResources)
        {
            await Task.Delay(500, limit.Token);
        }

        await Task.Delay(Settling / 2, ct);
        return
        [
            Spread($"status with {ManyResources} resources", await TimeAsync(commands.Status, ct)),
            Spread($"set with {ManyResources} resources", await TimeAsync(commands.Set, ct)),
        ];
    }

    private static async Task<Figure[]> RestAsync(int[] firsts, CancellationToken ct)
    {
        var (before, passed) = (HostUsage.Of(firsts), Stopwatch.StartNew());
        await Task.Delay(Rest, ct);
        var (after, seconds) = (HostUsage.Of(firsts), passed.Elapsed.TotalSeconds * firsts.Length);
        return
        [
            Of(
                "processor of a node at rest",
                $"{100 * (after.ProcessorSeconds - before.ProcessorSeconds) / seconds:0.00} % of a core"),
            Of("wake-ups of a node at rest", $"{after.WakeUpsSince(before) / seconds:0} a second"),
            Of("memory of a node: PSS", $"{after.ProportionalBytes / 1e6 / firsts.Length:0} MB"),
            Of(
                "memory of a node: resident; anonymous",
                $"{after.ResidentBytes / 1e6 / firsts.Length:0}; {after.AnonymousBytes / 1e6 / firsts.Length:0} MB"),
        ];
    }

    /// <summary>Returns the milliseconds that a command takes, by the clock of a shell on each host.</summary>
    private async Task<List<double>> TimeAsync(string command, CancellationToken ct)
    {
        List<double> times = [];
        foreach (var host in hosts)
        {
            var script = $$"""
                set -e
                for number in $(seq {{times.Count + 1}} {{times.Count + CommandsPerHost}}); do
                    printf '{{commands.Document}}' $number >/run/change
                    sleep 0.1
                    began=${EPOCHREALTIME/./}
                    { {{command}}; } >/dev/null
                    echo $((${EPOCHREALTIME/./} - began))
                done
                """;
            var printed = (await host.ExecuteAsync(["bash", "-c", script], Patience, ct)).EnsureSuccess().Output;
            times.AddRange(printed.Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(microseconds => double.Parse(microseconds, CultureInfo.InvariantCulture) / 1000));
        }

        return times;
    }

    private async Task<Figure[]> KillAsync(int[] firsts, CancellationToken ct)
    {
        // The init script leaves a file when its status finds the server dead.
        foreach (var host in hosts)
        {
            (await host.ExecuteAsync(
                ["sed", "-i", $"s|then return 1; fi|then : >{Noticed}; return 1; fi|", "/etc/init.d/httpd"], null, ct))
                    .EnsureSuccess();
        }

        var (noticed, back) = (new List<double>(), new List<double>());
        // The first kill is not counted: from it on the time since a start is known.
        foreach (var lifetime in Lifetimes.Prepend(0))
        {
            await Task.Delay(TimeSpan.FromSeconds(lifetime), ct);
            var first = firsts.Single(one => File.Exists(On(one, PidFile)));
            var id = Read(On(first, PidFile));
            File.Delete(On(first, Noticed));
            using var server = Process.GetProcessById(
                ProcFs.Children(first).Single(child => ProcFs.Name(child) == "lighttpd"));
            var since = Stopwatch.StartNew();
            server.Kill();
            await WaitAsync(() => File.Exists(On(first, Noticed)), "a monitor finds the web server dead", ct);
            noticed.Add(since.Elapsed.TotalMilliseconds);
            await WaitAsync(() => firsts.Any(one => Read(On(one, PidFile)) is { Length: > 0 } now
                && now != id), "it runs again", ct);
            back.Add(since.Elapsed.TotalMilliseconds);
        }

        return [Spread("killed daemon, until a monitor has found it dead", noticed[1..]), Spread(
            "until it runs again", back[1..])];
    }

    private static async Task WaitAsync(Func<bool> holds, string expected, CancellationToken ct)
    {
        // A timer of the runtime would add several milliseconds.
        await Task.Yield();
        for (var waited = Stopwatch.StartNew(); !holds(); Thread.Sleep(1))
        {
            ct.ThrowIfCancellationRequested();
            if (waited.Elapsed > Patience)
            {
                throw new TimeoutException($"Expected within {Patience}: {expected}.");
            }
        }
    }

    private static string On(int firstProcess, string path) => $"/proc/{firstProcess}/root{path}";

    private static string Read(string path)
    {
        try
        {
            return File.ReadAllText(path);
        }
        catch (FileNotFoundException)
        {
            return "";
        }
    }
}
