using System.Net.Sockets;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using static Microkernel.Drivers.Ocf.CheckAgents;

namespace Microkernel.Drivers.Ocf;

/// <summary>Passes if a TCP port accepts a connection.</summary>
internal sealed class PortCheck : ICheck
{
    private const string HostDefault = "127.0.0.1";

    public Agent Description => new()
    {
        Name = "check:port",
        Summary = "Checks that a TCP port accepts connections",
        Parameters =
        {
            Required("port", "The TCP port.", ParameterType.Integer),
            Optional("host", "The address or name to connect to.", ParameterType.String, HostDefault),
        },
    };

    public CheckRun Prepare(ParameterReader reader, AgentParameters given)
    {
        var port = reader.Number("port", 1, ushort.MaxValue) ?? throw reader.Wrong("port", "a TCP port");
        var host = reader.Text("host") ?? HostDefault;
        return Uri.CheckHostName(host) == UriHostNameType.Unknown
            ? throw reader.Wrong("host", "an address or a host name")
            : deadline => ConnectAsync(host, (int)port, deadline);
    }

    private static async Task<string?> ConnectAsync(string host, int port, CancellationToken deadline)
    {
        try
        {
            using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(host, port, deadline);
            return null;
        }
        catch (SocketException e)
        {
            return $"port {port} accepts no connection ({e.Message})";
        }
    }
}
