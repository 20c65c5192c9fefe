using System.Text;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Processes;

namespace Microkernel.EndToEnd.Chaos.Judging;

/// <summary>What is active on a host of namespaces, by the kernel's files.</summary>
/// <param name="host">The host.</param>
/// <param name="only">What is looked for.</param>
internal sealed class ActiveThings(Host host, OnlyOnce only) : IActiveThings
{
    private static readonly Dictionary<string, string> Nothing = [];
    private (int Id, long? Started) _first;

    public string Name => host.Name;

    // The address, and below it that it is the host's own: `|-- 10.1.4.150` and `/32 host LOCAL`.
    public static void FindAddresses(IEnumerable<string> fibTrie, OnlyOnce only, Dictionary<string, string> found)
    {
        var last = "";
        foreach (var line in fibTrie)
        {
            if (line.EndsWith("/32 host LOCAL", StringComparison.Ordinal) && only.Addresses.Contains(last))
            {
                found[last] = "address";
            }

            last = line[(line.LastIndexOf(' ') + 1)..];
        }
    }

    public async Task<Dictionary<string, string>> LookAsync(CancellationToken cancellationToken)
    {
        if (_first.Started is null || ProcFs.StartTime(_first.Id) != _first.Started)
        {
            _first = await FindFirstProcessAsync(cancellationToken);
        }

        if (_first.Started is null)
        {
            return Nothing;
        }

        try
        {
            var found = new Dictionary<string, string>();
            FindAddresses(File.ReadLines($"/proc/{_first.Id}/net/fib_trie"), only, found);
            FindMounts(found);
            FindProcesses(found);
            return found;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The host lost its power in this moment.
            return Nothing;
        }
    }

    private async Task<(int Id, long? Started)> FindFirstProcessAsync(CancellationToken cancellationToken)
    {
        try
        {
            var id = await host.FirstProcessAsync(cancellationToken);
            return (id, ProcFs.StartTime(id));
        }
        catch (Exception e) when (e is InvalidOperationException or IOException or System.Net.Sockets.SocketException)
        {
            return (0, null);
        }
    }

    private void FindMounts(Dictionary<string, string> found)
    {
        foreach (var line in File.ReadLines($"/proc/{_first.Id}/mounts"))
        {
            if (line.Split(' ') is [_, var point, ..] && only.MountPoints.Contains(point))
            {
                found[point] = "mount";
            }
        }
    }

    private void FindProcesses(Dictionary<string, string> found)
    {
        foreach (var process in Directory.EnumerateDirectories($"/proc/{_first.Id}/root/proc"))
        {
            var id = Path.GetFileName(process);
            if (!char.IsAsciiDigit(id[0]))
            {
                continue;
            }

            foreach (var word in Words(process).Where(only.Arguments.Contains))
            {
                found[word] = $"process {id}";
            }
        }
    }

    private static string[] Words(string process)
    {
        try
        {
            return Encoding.UTF8.GetString(File.ReadAllBytes(Path.Combine(process, "cmdline"))).Split('\0');
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }
}
