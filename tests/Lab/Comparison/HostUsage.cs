using System.Globalization;
using Microkernel.EndToEnd.Processes;

namespace Microkernel.EndToEnd.Comparison;

/// <summary>
/// What the cluster managers of some hosts have used until a moment: all processes but init and the web server.
/// </summary>
internal sealed class HostUsage
{
    private const double TicksPerSecond = 100;

    private readonly Dictionary<string, long> _wakeUpsOfThreads = [];

    /// <summary>Gets their processor time, with that of the agents that have ended.</summary>
    public double ProcessorSeconds { get; private set; }

    /// <summary>Gets the part of that which agents and other children took.</summary>
    public double AgentSeconds { get; private set; }

    public long ResidentBytes { get; private set; }

    public long AnonymousBytes { get; private set; }

    public int Descriptors { get; private set; }

    /// <summary>
    /// Gets their proportional set size. The hosts of the lab share the pages of files, which real ones cannot, so each
    /// host's share of those counts once for every host.
    /// </summary>
    public long ProportionalBytes { get; private set; }

    /// <summary>Reads it for the hosts with these first processes.</summary>
    public static HostUsage Of(IReadOnlyCollection<int> firstProcesses)
    {
        var (usage, children) = (new HostUsage(), ProcFs.Processes().ToLookup(ProcFs.Parent));
        var next = new Queue<int>(
            firstProcesses.SelectMany(first => children[first]).Where(id => ProcFs.Name(id) != "lighttpd"));
        while (next.TryDequeue(out var process))
        {
            usage.Add(process, firstProcesses.Count);
            children[process].ToList().ForEach(next.Enqueue);
        }

        return usage;
    }

    /// <summary>Returns how often the threads that live now have gone to sleep since an earlier moment.</summary>
    public long WakeUpsSince(HostUsage before) =>
        _wakeUpsOfThreads.Sum(thread => thread.Value - before._wakeUpsOfThreads.GetValueOrDefault(thread.Key));

    private void Add(int process, int hosts)
    {
        try
        {
            // After the name in brackets, as fields 14 to 17: its own times, and those of the children that it has
            // waited for.
            var stat = File.ReadAllText($"/proc/{process}/stat");
            var times = stat[(stat.LastIndexOf(')') + 2)..].Split(' ')[11..15];
            ProcessorSeconds += times.Sum(Parse) / TicksPerSecond;
            AgentSeconds += times[2..].Sum(Parse) / TicksPerSecond;
            ResidentBytes += 1024 * Field($"/proc/{process}/status", "VmRSS:");
            AnonymousBytes += 1024 * Field($"/proc/{process}/status", "RssAnon:");
            Descriptors += Directory.GetFileSystemEntries($"/proc/{process}/fd").Length;
            var shares = $"/proc/{process}/smaps_rollup";
            ProportionalBytes += 1024 * (Field(shares, "Pss:") + ((hosts - 1) * Field(shares, "Pss_File:")));
            foreach (var thread in Directory.EnumerateDirectories($"/proc/{process}/task"))
            {
                _wakeUpsOfThreads[thread] = Field($"{thread}/status", "voluntary_ctxt_switches:");
            }
        }
        catch (IOException)
        {
            // It has ended meanwhile.
        }
    }

    private static long Field(string file, string name) => File.ReadLines(file)
        .Where(line => line.StartsWith(name, StringComparison.Ordinal))
        .Sum(line => Parse(line[name.Length..].Trim().Split(' ')[0]));

    private static long Parse(string text) => long.Parse(text, CultureInfo.InvariantCulture);
}
