using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Bonding.Kernel;
using Microkernel.Drivers.Bonding.Settings;

namespace Microkernel.Drivers.Bonding.Setup;

/// <summary>
/// Makes an interface as it is declared, step by step, and touches only what differs: one that is there already
/// continues without losing a packet.
/// </summary>
internal sealed class InterfaceSetup(InterfaceSettings wanted)
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(50);

    private static readonly HostTool Modprobe = new("modprobe", "kmod", Timeout.InfiniteTimeSpan);

    private readonly KernelInterface _device = new(wanted.Device);

    /// <summary>Makes it so.</summary>
    /// <param name="before">What this driver made of it last; what is in there alone is taken away.</param>
    /// <param name="cancellationToken">Ends it between two steps.</param>
    /// <exception cref="ResourceActionException">It cannot be made so.</exception>
    public async Task ApplyAsync(InterfaceSettings? before, CancellationToken cancellationToken)
    {
        if (InterfaceChecks.Find(wanted).ToList() is { Count: > 0 } problems)
        {
            throw new ResourceActionException(Outcome.FailedHere, string.Join("; ", problems));
        }

        if (!_device.Exists)
        {
            await CreateAsync(cancellationToken);
        }

        await ApplyOptionsAsync(cancellationToken);
        var joining = wanted.Kind == InterfaceKind.Vlan
            ? [] : InterfaceChecks.Present(wanted).Where(port => port.Master != wanted.Device).ToList();
        foreach (var port in joining)
        {
            await JoinAsync(port, cancellationToken);
        }

        foreach (var option in wanted.Options.Where(option => option.AfterPorts))
        {
            option.Apply(_device);
        }

        foreach (var (port, option) in wanted.PortOptions)
        {
            option.Apply(new KernelInterface(port));
        }

        foreach (var (port, vlans) in wanted.Vlans)
        {
            await PortVlans.ApplyAsync(port, vlans, isBridge: port == wanted.Device, cancellationToken);
        }

        if (!_device.IsUp)
        {
            await LinkAsync("up", cancellationToken);
        }

        await InterfaceAddresses.ApplyAsync(wanted, before, cancellationToken);
        if (wanted.Kind == InterfaceKind.Bond)
        {
            await ReleaseOthersAsync(cancellationToken);
        }
    }

    private async Task CreateAsync(CancellationToken cancellationToken)
    {
        // Loaded by the first `ip link add` the module would make a bond0 of its own.
        if (wanted.Kind == InterfaceKind.Bond && !File.Exists(Path.Combine(KernelInterface.Root, "bonding_masters")))
        {
            await Modprobe.ChangeAsync("bonding max_bonds=0", cancellationToken);
        }

        await IpRoute.Ip.ChangeAsync(
            wanted.Kind == InterfaceKind.Vlan
                ? $"link add link {wanted.Ports[0]} name {wanted.Device} type vlan id {wanted.VlanId}"
                : $"link add name {wanted.Device} type {wanted.Kind.ToString().ToLowerInvariant()}",
            cancellationToken);
    }

    private async Task ApplyOptionsAsync(CancellationToken cancellationToken)
    {
        var before = wanted.Options.Where(option => !option.AfterPorts).ToList();
        // Without ports it carries nothing: the checks have seen to that.
        if (_device.IsUp && before.Any(option => option.Need != OptionNeed.None && !option.IsSet(_device)))
        {
            await LinkAsync("down", cancellationToken);
        }

        foreach (var option in before)
        {
            option.Apply(_device);
        }

        if (wanted.Mtu is { } mtu && _device.Read("mtu") != $"{mtu}")
        {
            await LinkAsync($"mtu {mtu}", cancellationToken);
        }

        if (wanted.Mac is { } mac && _device.Read("address") != mac)
        {
            await LinkAsync($"address {mac}", cancellationToken);
        }
    }

    private async Task JoinAsync(KernelInterface port, CancellationToken cancellationToken)
    {
        foreach (var address in InterfaceChecks.OwnAddresses(port.Name))
        {
            await IpRoute.Ip.ChangeAsync($"address delete {address} dev {port.Name}", cancellationToken);
        }

        if (wanted.Kind == InterfaceKind.Bond && port.IsUp)
        {
            await IpRoute.Ip.ChangeAsync($"link set dev {port.Name} down", cancellationToken);
        }

        await IpRoute.Ip.ChangeAsync($"link set dev {port.Name} master {wanted.Device}", cancellationToken);
        await IpRoute.Ip.ChangeAsync($"link set dev {port.Name} up", cancellationToken);
    }

    /// <summary>Lets go of ports that are not declared, once a declared one carries.</summary>
    private async Task ReleaseOthersAsync(CancellationToken cancellationToken)
    {
        var others = _device.Ports.Except(wanted.Ports).ToList();
        while (others.Count > 0 && !InterfaceChecks.Present(wanted).Any(port => port.HasLink))
        {
            await Task.Delay(LookInterval, cancellationToken);
        }

        foreach (var other in others)
        {
            await IpRoute.Ip.ChangeAsync($"link set dev {other} nomaster", cancellationToken);
        }
    }

    private Task LinkAsync(string change, CancellationToken cancellationToken) =>
        IpRoute.Ip.ChangeAsync($"link set dev {wanted.Device} {change}", cancellationToken);
}
