using System.Text;
using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt.Migration;

/// <summary>The destination's part of a live migration.</summary>
internal sealed class IncomingMigration(GuestFiles files, VolumeHooks volumes)
{
    public const string Command = "admin-receive";

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    /// <summary>Answers the source's command. Nothing changes on this host until the source connects.</summary>
    public string Offer(ResourceOperation order)
    {
        var name = GuestSpec.CheckName("meta[\"guest\"]", order.Meta.GetValueOrDefault("guest", ""));
        var disks = order.Meta.GetValueOrDefault("volumes", "").Split(',')
            .Select(volume => GuestSpec.CheckName("meta[\"volumes\"]", volume)).ToList();
        return TunnelOffer.Make(order, stream => ReceiveAsync(stream, name, disks));
    }

    /// <summary>What a failed attempt leaves here is ended by the cluster's probe or stop, which follows it.</summary>
    private async Task ReceiveAsync(Stream source, string guest, List<string> disks)
    {
        using var limit = new CancellationTokenSource(Patience);
        files.Write(files.SeedOf(guest), await Frames.ReadAsync(source, limit.Token));
        try
        {
            await volumes.ShareAsync(disks, limit.Token);
        }
        catch (ResourceActionException e)
        {
            await Frames.WriteAsync(source, Encoding.UTF8.GetBytes(e.Message), limit.Token);
            return;
        }

        try
        {
            await Frames.WriteAsync(source, [], limit.Token);
            await TunnelOffer.JoinAsync(source, Virsh.Socket);
        }
        catch (Exception e) when (e is IOException or System.Net.Sockets.SocketException)
        {
            // The source gave up meanwhile, so that probe may have come too early.
            await volumes.TidyAsync(disks, isGuestHere: false, CancellationToken.None);
        }
    }
}
