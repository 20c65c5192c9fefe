using Grpc.Core;
using Grpc.Net.Client;
using Microkernel.Driver;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Processes;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Clusters;

/// <summary>
/// Asks a host's core by its administrator's socket, from outside of the host: <c>mkctl</c>, started several times a
/// second, would have a third of the machine to itself.
/// </summary>
public static class CoreSocket
{
    private const string Path = "run/microkernel/core.sock";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <summary>Opens a channel to the host's core.</summary>
    public static async Task<GrpcChannel> OpenAsync(Host host) =>
        DriverSocketChannel.Open($"/proc/{await host.FirstProcessAsync()}/root/{Path}");

    /// <summary>Returns the status that the host's core tells.</summary>
    /// <exception cref="CommandFailedException">The host is off, or its core does not answer.</exception>
    public static async Task<GetStatusResponse> StatusAsync(Host host)
    {
        try
        {
            using var channel = await OpenAsync(host);
            return await new ClusterService.ClusterServiceClient(channel).GetStatusAsync(
                new GetStatusRequest(), deadline: DateTime.UtcNow + Timeout);
        }
        catch (Exception e) when (e is RpcException or InvalidOperationException)
        {
            throw new CommandFailedException(new CommandResult($"{host.Name}: GetStatus", 1, "", e.Message));
        }
    }
}
