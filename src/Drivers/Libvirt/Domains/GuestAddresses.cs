using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>Finds the IP addresses of guests' network cards, for the attribute "addresses:GUEST".</summary>
internal sealed class GuestAddresses(Hypervisor hypervisor, TimeProvider time)
{
    /// <summary>The guest chooses them, and each change is a write to the store.</summary>
    private const int AddressesMax = 4;

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<string, long> _asked = [];

    public static AttributeChange Attribute(string guest, IEnumerable<string> addresses) =>
        new() { Name = $"addresses:{guest}", Value = string.Join(' ', addresses) };

    /// <summary>Reads the guest agent's answer, or else the host's ARP table. Pure.</summary>
    public static IEnumerable<string> In(string? answer, IEnumerable<string> arpTable, IReadOnlyList<string> cards)
    {
        var ofHost = arpTable.Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(fields => fields is [_, _, not "0x0", _, ..]).Select(fields => (Card: fields[3], Text: fields[0]));
        return (OfAgent(answer) ?? ofHost).Where(one => cards.Contains(one.Card, StringComparer.OrdinalIgnoreCase))
            .Select(one => IPAddress.TryParse(one.Text, out var address) ? address : null).OfType<IPAddress>()
            .Where(address => !address.IsIPv6LinkLocal).OrderBy(address => address.AddressFamily)
            .Select(address => $"{address}").Distinct().Take(AddressesMax);
    }

    /// <summary>Returns the attribute of a running guest, at most once a minute.</summary>
    public async Task<AttributeChange[]> LookAsync(GuestSpec guest, bool hasAgent, TimeSpan patience)
    {
        if (guest.Bridges.Count == 0
            || (_asked.TryGetValue(guest.Name, out var last) && time.GetElapsedTime(last) < Interval))
        {
            return [];
        }

        _asked[guest.Name] = time.GetTimestamp();
        var question = AgentWatch.QuestionOf(guest.Name, "guest-network-get-interfaces");
        var answer = hasAgent ? await hypervisor.TryVirshAsync(patience, question) : null;
        List<string> cards = [.. guest.Bridges.Select((_, card) => guest.MacAddressOf(card))];
        return [Attribute(guest.Name, In(answer, await File.ReadAllLinesAsync("/proc/net/arp"), cards))];
    }

    public void Forget(string guest) => _asked.TryRemove(guest, out _);

    private static List<(string Card, string Text)>? OfAgent(string? answer)
    {
        try
        {
            using var document = JsonDocument.Parse(answer ?? "");
            return
            [
                .. from card in document.RootElement.GetProperty("return").EnumerateArray()
                   where card.TryGetProperty("hardware-address", out _) && card.TryGetProperty("ip-addresses", out _)
                   from address in card.GetProperty("ip-addresses").EnumerateArray()
                   select ($"{card.GetProperty("hardware-address")}", $"{address.GetProperty("ip-address")}"),
            ];
        }
        catch (Exception e) when (e is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            return null;
        }
    }
}
