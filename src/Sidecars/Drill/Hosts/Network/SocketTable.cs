using System.Net;
using Microkernel.Driver;

namespace Microkernel.Drill.Hosts.Network;

/// <summary>A socket of this host.</summary>
/// <param name="Link">What the file descriptors of its processes link to.</param>
/// <param name="Local">Where it is bound.</param>
/// <param name="Remote">What it is connected to; null if it listens.</param>
internal sealed record OpenSocket(string Link, SocketName Local, SocketName? Remote)
{
    /// <summary>The name of the oldest process that has it open.</summary>
    public string Holder() => HostProcess.All().OrderBy(process => process.Key.Start)
        .FirstOrDefault(one => Files.Entries($"/proc/{one.Key.Id}/fd").Exists(open => Files.LinkTarget(open) == Link))
        ?.Name ?? "another process";
}

/// <summary>Reads the sockets of this host from proc_net(5).</summary>
internal static class SocketTable
{
    private const string Established = "01", Unconnected = "07", Listening = "0A", Accepting = "00010000";
    private const int RowsMax = 20_000;

    public static List<OpenSocket> Read() =>
    [
        .. from table in (string[])["tcp", "tcp6", "udp", "udp6"]
           let protocol = table[..3]
           from row in Rows(table)
           where row[3] is Established or Listening || (protocol == "udp" && row[3] == Unconnected)
           select new OpenSocket(
               $"socket:[{row[9]}]", NameOf(protocol, row[1]), row[3] == Established ? NameOf(protocol, row[2]) : null),
        .. from row in Rows("unix")
           where row is [_, _, _, Accepting, _, _, _, ['/', ..]]
           select new OpenSocket($"socket:[{row[6]}]", SocketName.Unix(Files.Resolve(row[7])), null),
    ];

    /// <summary>The rows of a table. TCP's listening sockets come first, so the limit drops connections only.</summary>
    public static IEnumerable<string[]> Rows(string table) => !File.Exists($"/proc/net/{table}")
        ? []
        : File.ReadLines($"/proc/net/{table}").Skip(1).Take(RowsMax)
            .Select(line => line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries));

    /// <summary>The kernel prints an address as 32-bit words in the host's byte order.</summary>
    public static IPAddress AddressOf(string hex)
    {
        var address = new IPAddress(
            hex.Chunk(8).SelectMany(word => BitConverter.GetBytes(Convert.ToUInt32(new string(word), 16))).ToArray());
        return address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
    }

    private static SocketName NameOf(string protocol, string text) =>
        new(protocol, AddressOf(text[..^5]), Convert.ToInt32(text[^4..], 16));
}
