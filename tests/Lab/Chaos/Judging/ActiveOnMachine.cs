using System.Net.Sockets;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microkernel.EndToEnd.Hosts;

namespace Microkernel.EndToEnd.Chaos.Judging;

/// <summary>What is active on a virtual machine: addresses, file systems, DRBD's primaries and guests.</summary>
public sealed partial class ActiveOnMachine(Host host, OnlyOnce only) : IActiveThings
{
    private const string Script = """
        grep -hs '' /proc/net/fib_trie /proc/mounts /proc/drbd
        grep -Hs '^<domstatus' /run/libvirt/qemu/*.xml
        if [ -S /run/xenstored/socket ]; then xl list; fi
        """;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    /// <inheritdoc/>
    public string Name => host.Name;

    /// <summary>Returns what a machine's files and <c>xl list</c> show to be active.</summary>
    public static Dictionary<string, string> Read(string text, OnlyOnce only)
    {
        var found = new Dictionary<string, string>();
        ActiveThings.FindAddresses(text.Split('\n'), only, found);
        Add(FileSystem(), "mount");
        Add(LonePrimary(), "primary without its peer");
        Add(LibvirtGuest(), "guest");
        Add(XenGuest(), "guest");
        return found;

        void Add(Regex pattern, string kind)
        {
            foreach (Match match in pattern.Matches(text))
            {
                found[$"{kind} {match.Groups[1].Value}"] = kind;
            }
        }
    }

    /// <inheritdoc/>
    public async Task<Dictionary<string, string>> LookAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await host.IsOnAsync(cancellationToken)
                ? Read((await host.ExecuteAsync(["sh", "-c", Script], Patience, cancellationToken)).Output, only)
                : [];
        }
        catch (Exception e) when (
            e is IOException or SocketException or TimeoutException or InvalidOperationException or JsonException)
        {
            // It boots, hangs, or has lost its power in this moment.
            return [];
        }
    }

    [GeneratedRegex(@"^/dev/(?:drbd|md|mapper/|microkernel/)\S* (\S+) (?:ext[234]|xfs) rw", RegexOptions.Multiline)]
    private static partial Regex FileSystem();

    // Two primaries are in order while they are connected, or while their I/O is suspended ('s' in place of 'r').
    [GeneratedRegex(@"^ *(\d+): cs:\S+ ro:Primary/Unknown \S+ +[ABC]? +r", RegexOptions.Multiline)]
    private static partial Regex LonePrimary();

    // A migration has the guest on both hosts, but paused on one.
    [GeneratedRegex(@"([^/\n]+)\.xml:<domstatus state='running'")]
    private static partial Regex LibvirtGuest();

    [GeneratedRegex(@"^(\S+) +[1-9]\d* +\d+ +\d+ +[r-][b-]---- ", RegexOptions.Multiline)]
    private static partial Regex XenGuest();
}
