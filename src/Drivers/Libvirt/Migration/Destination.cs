using System.Globalization;
using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;
using Microkernel.Rpc;
using Microkernel.V1;

namespace Microkernel.Drivers.Libvirt.Migration;

/// <summary>Reaches the driver on the destination of a migration, with the help of the cores.</summary>
internal sealed class Destination(string peer, GuestSpec guest, IDriverSession session) : IDisposable
{
    /// <summary>A failed migration restarts the guest, so a busy core is asked again.</summary>
    private const int AttemptsMax = 6;

    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromMinutes(2);

    private readonly Tunnel _tunnel = new();

    /// <summary>Opens both connections. The first stays idle during the copy, so TCP's keepalive watches it.</summary>
    public async Task<(Stream Control, Stream Data)> ConnectAsync(TimeSpan timeout, CancellationToken deadline)
    {
        var offer = (await AskAsync(timeout, deadline)).Split(' ');
        var port = int.Parse(offer[0], CultureInfo.InvariantCulture);
        var control = await _tunnel.ConnectAsync(offer[2..], port, offer[1], deadline);
        try
        {
            return (control, await _tunnel.ConnectAsync(offer[2..], port, offer[1], deadline));
        }
        catch
        {
            await control.DisposeAsync();
            throw;
        }
    }

    public void Dispose() => _tunnel.Dispose();

    private async Task<string> AskAsync(TimeSpan timeout, CancellationToken deadline)
    {
        var request = new InstructResourceRequest
        {
            Node = peer,
            Resource = guest.Host,
            Command = IncomingMigration.Command,
            Arguments = { IncomingMigration.ArgumentsOf(guest, timeout), { "fingerprint", _tunnel.Fingerprint } },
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
