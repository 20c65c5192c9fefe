namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>This host's libvirt and QEMU.</summary>
internal sealed class Hypervisor : IHypervisor
{
    public string Socket => Virsh.Socket;

    public Task<string> VirshAsync(CancellationToken deadline, params IReadOnlyList<string> arguments) =>
        Virsh.RunAsync(deadline, arguments);

    public bool Has(GuestProcess process) => process.Runs;

    public Task PowerOffAsync(GuestProcess process, TimeSpan patience, CancellationToken deadline) =>
        process.PowerOffAsync(patience, deadline);
}
