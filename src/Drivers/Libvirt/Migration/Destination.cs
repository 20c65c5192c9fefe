using System.Net;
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

    /// <param name="memory">The address to propose for a <see cref="MemoryChannel"/>.</param>
    /// <param name="timeout">Of the migration.</param>
    /// <param name="deadline">Fires at that timeout.</param>
    public async Task<Connections> ConnectAsync(IPAddress? memory, TimeSpan timeout, CancellationToken deadline)
    {
        var answer = await AskAsync(memory, timeout, deadline);
        // Programs of 0.4.0 have no results, and begin the reason with the channel's name.
        var reason = answer.Reason.Split($"{MemoryChannel.Name} ", 2);
        var accepted = answer.Results.ContainsKey(MemoryChannel.Name) || reason is ["", _] ? memory : null;
        var offer = TunnelAddress.From(answer.Results, reason[^1]);
        var streams = new List<Stream>();
        try
        {
            while (streams.Count < Connections.Count(accepted))
            {
                streams.Add(await _tunnel.ConnectAsync(offer.Hosts, offer.Port, offer.Fingerprint, deadline));
            }

            return Connections.Of(streams, accepted);
        }
        catch
        {
            streams.ForEach(stream => stream.Dispose());
            throw;
        }
    }

    public void Dispose() => _tunnel.Dispose();

    private async Task<InstructResourceResponse> AskAsync(
        IPAddress? memory, TimeSpan timeout, CancellationToken deadline)
    {
        var request = new InstructResourceRequest
        {
            Node = peer,
            Resource = guest.Host,
            Command = IncomingMigration.Command,
            Arguments = { IncomingMigration.ArgumentsOf(guest, timeout), { "fingerprint", _tunnel.Fingerprint } },
        };
        if (memory is not null)
        {
            request.Arguments[MemoryChannel.Name] = $"{memory}";
        }

        using var channel = DriverSocketChannel.Open(session.CoreSocket);
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                var answer = await new NodeDriverService.NodeDriverServiceClient(channel).InstructResourceAsync(
                    request, deadline: DateTime.UtcNow + AnswerTimeout, cancellationToken: deadline);
                return answer.Succeeded ? answer : throw new ResourceActionException($"{peer}: {answer.Reason}");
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
