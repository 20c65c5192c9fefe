using System.Globalization;
using System.Net.Sockets;
using System.Text;
using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;
using Microkernel.Rpc;
using Microkernel.V1;

namespace Microkernel.Drivers.Libvirt.Migration;

/// <summary>The source's part of a live migration: libvirt reaches its peer through a tunnel of the drivers.</summary>
internal sealed class OutgoingMigration(GuestSpec guest, GuestFiles files, VolumeHooks volumes, IDriverSession session)
{
    /// <summary>A failed migration restarts the guest, so a busy core is asked again.</summary>
    private const int AttemptsMax = 6;

    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromMinutes(2);

    /// <summary>Moves the guest. The tunnel ends with this call, and an unfinished migration with it.</summary>
    public async Task RunAsync(string peer, CancellationToken deadline)
    {
        using var tunnel = new Tunnel();
        var offer = (await AskAsync(peer, tunnel.Fingerprint, deadline)).Split(' ');
        await using var remote = await tunnel.ConnectAsync(
            offer[2..], int.Parse(offer[0], CultureInfo.InvariantCulture), offer[1], deadline);
        await volumes.ShareAsync(guest.Volumes, deadline);
        await Frames.WriteAsync(remote, await File.ReadAllBytesAsync(files.SeedOf(guest.Name), deadline), deadline);
        if (await Frames.ReadAsync(remote, deadline) is [_, ..] refusal)
        {
            throw new ResourceActionException($"{peer}: {Encoding.UTF8.GetString(refusal)}");
        }

        var path = files.PrivateOf(guest.Name, "migration");
        File.Delete(path);
        using var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        listener.Bind(new UnixDomainSocketEndPoint(path));
        listener.Listen();
        _ = ForwardAsync(listener, remote, deadline);
        await Virsh.RunAsync(
            deadline, "migrate", "--live", "--p2p", "--tunnelled", "--auto-converge", guest.Name,
            $"qemu+unix:///system?socket={path}");
    }

    private static async Task ForwardAsync(Socket listener, Stream remote, CancellationToken deadline)
    {
        await using var local = new NetworkStream(await listener.AcceptAsync(deadline), ownsSocket: true);
        await Tunnel.JoinAsync(local, remote, deadline);
    }

    private async Task<string> AskAsync(string peer, string fingerprint, CancellationToken deadline)
    {
        var request = new InstructResourceRequest
        {
            Node = peer,
            Resource = guest.Host,
            Command = IncomingMigration.Command,
            Arguments =
            {
                ["guest"] = guest.Name,
                ["volumes"] = string.Join(',', guest.Volumes),
                ["fingerprint"] = fingerprint,
            },
        };
        using var channel = DriverSocketChannel.Open(session.CoreSocket);
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                var answer = await new NodeDriverService.NodeDriverServiceClient(channel).InstructResourceAsync(
                    request, deadline: DateTime.UtcNow + AnswerTimeout, cancellationToken: deadline);
                return answer.Succeeded ? answer.Reason : throw new ResourceActionException($"{peer}: {answer.Reason}");
            }
            catch (RpcException e) when (e.StatusCode == StatusCode.Unavailable && attempt < AttemptsMax)
            {
                await Task.Delay(TimeSpan.FromSeconds(attempt), deadline);
            }
            catch (RpcException e)
            {
                throw new ResourceActionException($"{peer} cannot receive it ({e.StatusCode}): {e.Status.Detail}", e);
            }
        }
    }
}
