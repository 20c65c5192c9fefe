using System.Net;
using System.Net.NetworkInformation;
using Microkernel.Api.Configuration;
using Microkernel.Api.Security;
using Microkernel.Consensus;
using Microkernel.Kernel.Threading;
using Microkernel.Linux;

namespace Microkernel.Core.Rejoining;

/// <summary>
/// Keeps a copy of a host from speaking for its original, whose fence device would not reach it. A renumbered host
/// keeps its network cards, and a repaired one its addresses. A copy has neither, or else another UUID.
/// </summary>
internal static class CloneGuard
{
    private const string MachinePrefix = "machine ";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    /// <summary>Returns when this host may use its data directory. Until then it tells the others why not.</summary>
    public static async Task WaitAsync(CoreOptions options, TimeProvider time, CancellationToken ct)
    {
        var file = Path.Combine(options.DataDirectory, DataNames.NetworkCards);
        var reason = $"it seems to be a clone, as its hardware is not that of {options.Node}. "
            + $"Switch a clone off. If this is the original on new hardware, delete {file}";
        using var notice = new SystemdNotice();
        for (var round = 0; !Admits(file, await AddressesAsync(options, ct), [.. Cards()], Machine()); round++)
        {
            if (round == 0)
            {
                await Console.Error.WriteLineAsync($"microkerneld: this host waits: {reason}", CancellationToken.None);
                // The wait has no bound, and must not hold up the host's boot.
                notice.Ready();
            }

            await new RejoinClient(options, time).ReportFailureAsync(reason, ct);
            await Task.Delay(Interval, time, ct);
        }
    }

    /// <summary>Decides, and records the machine and which of its cards have the node's addresses.</summary>
    public static bool Admits(
        string file, IReadOnlyCollection<IPAddress> ofNode, IReadOnlyList<Card> cards, Guid? uuid)
    {
        var recorded = File.Exists(file) ? File.ReadAllLines(file) : [];
        // Firmware and kernels disagree about the order of the first eight bytes.
        string[] recordedMachine = [.. recorded.Where(one => one.StartsWith(MachinePrefix, StringComparison.Ordinal))];
        var machine = uuid is null ? recordedMachine : [MachinePrefix + $"{uuid:N}"[16..]];
        if (recordedMachine.Except(machine).Any())
        {
            return false;
        }

        var own = cards.Where(card => card.Addresses.Intersect(ofNode).Any()).Select(card => card.Mac).Order().ToList();
        if (own.Count > 0 && !own.Concat(machine).SequenceEqual(recorded))
        {
            File.WriteAllLines(file, own.Concat(machine));
        }

        return own.Count > 0 || recorded.Length == 0 || cards.Any(card => recorded.Contains(card.Mac));
    }

    /// <summary>
    /// Null unless the machine's own systemd runs this, since a container moves between machines. Null under Xen too,
    /// whose guests get another UUID at each start unless they are given one.
    /// </summary>
    private static Guid? Machine()
    {
        const string UuidFile = "/sys/class/dmi/id/product_uuid";
        var isOfMachine = Environment.IsPrivilegedProcess && !File.Exists("/run/systemd/container")
            && !File.Exists("/sys/hypervisor/uuid")
            && Environment.GetEnvironmentVariable("INVOCATION_ID") is not null;
        return isOfMachine && File.Exists(UuidFile) && Guid.TryParse(File.ReadAllText(UuidFile), out var uuid)
            ? uuid
            : null;
    }

    private static IEnumerable<Card> Cards() =>
        from link in NetworkInterface.GetAllNetworkInterfaces()
        where link.NetworkInterfaceType != NetworkInterfaceType.Loopback
        select new Card(
            $"{link.GetPhysicalAddress()}", [.. link.GetIPProperties().UnicastAddresses.Select(one => one.Address)]);

    private static async Task<List<IPAddress>> AddressesAsync(CoreOptions options, CancellationToken ct)
    {
        var found = new List<IPAddress>();
        foreach (var address in options.Self.Addresses)
        {
            // A name may not resolve yet.
            var lookUp = LookUpAsync(PeerDialer.Split(address).Host);
            await lookUp.Ended();
            found.AddRange(lookUp.IsCompletedSuccessfully ? lookUp.Result : []);
        }

        return found;

        async Task<IPAddress[]> LookUpAsync(string host) =>
            await Dns.GetHostAddressesAsync(host, ct).WaitAsync(Interval, ct);
    }

    public sealed record Card(string Mac, IReadOnlyList<IPAddress> Addresses);
}
