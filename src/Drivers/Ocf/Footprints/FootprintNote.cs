using System.Globalization;
using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>A process that was taken for a resource's. Its session may outlive it.</summary>
internal readonly record struct KnownProcess(ProcessKey Key, int Session)
{
    public bool Lives => HostProcess.Find(Key.Id)?.Key == Key;
}

/// <summary>What is remembered of one run of a resource.</summary>
/// <param name="History">What became of the run.</param>
/// <param name="Processes">Its processes, some of which may have ended.</param>
/// <param name="Holdings">The <see cref="HostHoldings"/> that appeared during its start.</param>
internal sealed record FootprintNote(
    RunHistory History, IReadOnlyList<KnownProcess> Processes, IReadOnlyList<string> Holdings)
{
    public static FootprintNote Empty { get; } = new(default, [], []);

    /// <summary>Reads what <see cref="Format"/> wrote. Later versions may add lines.</summary>
    public static FootprintNote Parse(string text) =>
        text.Split('\n').Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)).ToList()
            is [[var sighting, var stop], var processes, var holdings, ..]
            ? new(
                new((Sighting)Number(sighting), (StopProgress)Number(stop)),
                [
                    .. processes.Select(Number).Chunk(3)
                        .Select(one => new KnownProcess(new((int)one[0], one[1]), (int)one[2])),
                ],
                [.. holdings.Select(Uri.UnescapeDataString)])
            : Empty;

    public string Format() => string.Join(
        '\n',
        $"{(int)History.Sighting} {(int)History.Stop}",
        string.Join(' ', Processes.Select(one => $"{one.Key.Id} {one.Key.Start} {one.Session}")),
        string.Join(' ', Holdings.Select(Uri.EscapeDataString)));

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);
}
