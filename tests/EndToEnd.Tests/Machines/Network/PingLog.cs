using System.Globalization;
using System.Text.RegularExpressions;
using Microkernel.EndToEnd.Hosts;

namespace Microkernel.EndToEnd.MachineTests.Network;

/// <summary>A host that asks an address for an answer several times a second, and what became of it.</summary>
internal sealed partial class PingLog(Host host, string address, int intervalMs = 50)
{
    private readonly string _file = $"ping-{address}";

    /// <summary>Begins.</summary>
    public Task StartAsync() => host.RunAsync($"ping -D -i 0.{intervalMs:000} {address} >/run/host/log/{_file} 2>&1 &");

    /// <summary>Ends it; returns how many answers were lost, and how long none came.</summary>
    public async Task<string> StopAsync(CancellationToken cancellationToken)
    {
        await host.RunAsync("pkill -INT ping");
        var lines = await File.ReadAllLinesAsync(Path.Combine(host.Home, "log", _file), cancellationToken);
        var times = lines.Select(line => Answer().Match(line)).Where(match => match.Success)
            .Select(match => double.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture)).ToList();
        var silence = times.Zip(times.Skip(1), (before, after) => after - before).Max();
        return $"{lines.First(line => line.Contains("packet loss", StringComparison.Ordinal))}; "
            + $"longest silence {silence * 1000:F0} ms with a packet each {intervalMs} ms";
    }

    [GeneratedRegex(@"^\[(\d+\.\d+)\] \d+ bytes from")]
    private static partial Regex Answer();
}
