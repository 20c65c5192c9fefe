using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>Runs virsh(1) against this host's libvirt.</summary>
internal static class Virsh
{
    /// <summary>The operation's own timeout ends it earlier.</summary>
    private static readonly HostTool Program = new("virsh", "libvirt-clients", TimeSpan.FromDays(1));

    /// <summary>The socket of libvirt's QEMU daemon, or else of its single daemon.</summary>
    public static string Socket =>
        File.Exists("/run/libvirt/virtqemud-sock") ? "/run/libvirt/virtqemud-sock" : "/run/libvirt/libvirt-sock";

    public static async Task<string> RunAsync(CancellationToken deadline, params IReadOnlyList<string> arguments) =>
        (await Program.RunAsync(deadline, ["-q", "-c", "qemu:///system", .. arguments])).Trim();

    /// <summary>Returns the output; null when libvirt refuses, or does not answer in time.</summary>
    public static async Task<string?> TryAsync(TimeSpan patience, params IReadOnlyList<string> arguments)
    {
        using var limit = new CancellationTokenSource(patience);
        try
        {
            return await RunAsync(limit.Token, arguments);
        }
        catch (Exception e) when (e is ResourceActionException or OperationCanceledException)
        {
            return null;
        }
    }
}
