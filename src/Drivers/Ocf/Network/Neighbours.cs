using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Microkernel.Linux;

namespace Microkernel.Drivers.Ocf;

/// <summary>Has the kernel find out who answers for addresses in this host's networks (ip-neighbour(8)).</summary>
internal static class Neighbours
{
    private const int DiscardPort = 9;

    private static readonly TimeSpan AnswerTime = TimeSpan.FromMilliseconds(200);

    /// <summary>Returns the MAC address for each address that has an owner; none if that cannot be found out.</summary>
    public static async Task<Dictionary<string, string>> AskAsync(
        IEnumerable<ServiceAddress> addresses, TimeProvider time, CancellationToken ct)
    {
        var asked = addresses.Where(one => (one with { Nic = "" }).FindLink() is not null && !one.IsPresent)
            .Select(one => $"{one.Ip}").ToList();
        if (asked.Count == 0 || ToolEnvironment.Find("ip") is not { } tool)
        {
            return [];
        }

        // The kernel would not ask again for what it remembers.
        await RunAsync(string.Concat(asked.Select(one => $"neighbour flush to {one}\n")));
        asked.ForEach(Knock);
        await Task.Delay(AnswerTime, time, ct);
        var routers = NetworkInterface.GetAllNetworkInterfaces()
            .SelectMany(link => link.GetIPProperties().GatewayAddresses).Select(router => $"{router.Address}");
        return OwnersIn(await RunAsync("neighbour show\n"), asked, [.. routers]);

        async Task<string> RunAsync(string commands) => (await Tool.RunAsync(
            new ToolRun { Path = tool, Arguments = ["-force", "-batch", "-"], Input = commands, SeparateOutput = true },
            ct)).StandardOutput;
    }

    /// <summary>Reads the kernel's table. A router may answer for others, as in a cloud. Pure.</summary>
    public static Dictionary<string, string> OwnersIn(string table, List<string> asked, List<string> routers)
    {
        var entries = (
            from words in table.Split('\n').Select(line => line.Split(' '))
            where words is [_, "dev", _, "lladdr", _, ..]
            select (Address: words[0], Mac: words[4], HasAnswered: words.Contains("REACHABLE"))).ToList();
        var ofRouters = entries.Where(one => routers.Contains(one.Address)).Select(one => one.Mac).ToList();
        return entries.Where(one => one.HasAnswered && asked.Contains(one.Address)
                && (routers.Contains(one.Address) || !ofRouters.Contains(one.Mac)))
            .DistinctBy(one => one.Address).ToDictionary(one => one.Address, one => one.Mac);
    }

    private static void Knock(string address)
    {
        var target = new IPEndPoint(IPAddress.Parse(address), DiscardPort);
        try
        {
            using var socket = new Socket(target.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
            socket.SendTo(ReadOnlySpan<byte>.Empty, target);
        }
        catch (SocketException)
        {
            // A firewall forbids it, or it is the network's broadcast address.
        }
    }
}
