using System.Net;
using System.Net.Sockets;
using Microkernel.Cli.Connection;

namespace Microkernel.Cli.Doctor;

/// <summary>Ports that a node listens on, and those of the other members.</summary>
internal static class PortCheck
{
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Looks whether they are free, or held by Microkernel, and whether the others' can be reached.</summary>
    /// <param name="settings">Of this host.</param>
    /// <param name="cancellation">Ends it.</param>
    public static async Task<IReadOnlyList<Finding>> LookAsync(NodeSettings settings, CancellationToken cancellation)
    {
        var runs = await DialAsync(ServerAddress.Default, cancellation) is null;
        var findings = new List<Finding>();
        (int Port, SocketType Type, string For)[] wanted =
        [
            (settings.ApiPort, SocketType.Stream, "the core"), (settings.MetricsPort, SocketType.Stream, "metrics"),
            (settings.RingPort, SocketType.Dgram, "heartbeats"),
        ];
        var taken = runs ? [] : wanted.Where(port => !IsFree(port.Port, port.Type)).ToList();
        findings.AddRange(taken.Select(port => Finding.Critical(
            "ports", $"{Name(port.Port, port.Type)}, for {port.For}, is taken by another program.",
            $"Find it with 'ss -lnp sport = :{port.Port}', and stop it or choose another port.")));
        if (taken.Count == 0)
        {
            var ports = string.Join(", ", wanted.Select(port => Name(port.Port, port.Type)));
            findings.Add(Finding.Good("ports", runs ?
                $"The core listens on its ports: {ports}." : $"{ports} are free."));
        }

        var members = await Task.WhenAll(settings.Members.Select(async member =>
            (Address: member, Problem: await DialAsync(
                ServerAddress.Parse(member, "initial-cluster"), cancellation))));
        findings.AddRange(members.Where(member => member.Problem is not null).Select(member => Finding.Warning(
            "members", $"{member.Address} cannot be reached: {member.Problem}.",
            "Start the core there; let firewalls pass this port in both directions.")));
        if (members.Length > 0 && members.All(member => member.Problem is null))
        {
            findings.Add(Finding.Good("members", "Every address in initial-cluster can be reached."));
        }

        return findings;
    }

    private static string Name(int port, SocketType type) => $"{(type == SocketType.Stream ? "TCP" : "UDP")} {port}";

    private static bool IsFree(int port, SocketType type)
    {
        using var socket = new Socket(
            AddressFamily.InterNetwork, type, type == SocketType.Stream ? ProtocolType.Tcp : ProtocolType.Udp);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Any, port));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    /// <summary>Returns why nobody answers there; null when somebody does.</summary>
    private static async Task<string?> DialAsync(ServerAddress address, CancellationToken cancellation)
    {
        using var socket = address.EndPoint is UnixDomainSocketEndPoint
            ? new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified)
            : new Socket(SocketType.Stream, ProtocolType.Tcp);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        deadline.CancelAfter(ConnectTimeout);
        try
        {
            await socket.ConnectAsync(address.EndPoint, deadline.Token);
            return null;
        }
        catch (SocketException e)
        {
            return e.Message;
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return $"no answer within {ConnectTimeout.TotalSeconds:0} s";
        }
    }
}
