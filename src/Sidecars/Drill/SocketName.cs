using System.Net;
using System.Net.Sockets;

namespace Microkernel.Drill;

/// <summary>A socket as questions name it: "tcp 0.0.0.0:80", "udp [::]:53" or "unix /run/app.sock".</summary>
internal sealed record SocketName(string Protocol, IPAddress Address, int Port, string Path = "")
{
    public bool IsWildcard => Address.Equals(IPAddress.Any) || Address.Equals(IPAddress.IPv6Any);

    public bool IsUnix => Path.Length > 0;

    public bool IsLocal => IPAddress.IsLoopback(Address);

    public static SocketName Unix(string path) => new("unix", IPAddress.Loopback, 0, path);

    public static SocketName? Parse(string text) => text.Split(' ', 2) switch
    {
        ["unix", ['/', ..] path] => Unix(path),
        [("tcp" or "udp") and var protocol, var name] when IPEndPoint.TryParse(name, out var point) =>
            new SocketName(protocol, point.Address, point.Port),
        _ => null,
    };

    /// <summary>Whether both cannot be bound at once.</summary>
    public bool Overlaps(SocketName other) => Protocol == other.Protocol && Port == other.Port && Path == other.Path
        && (Covers(other.Address) || other.Covers(Address));

    /// <summary>By default, the wildcard of IPv6 takes IPv4 too.</summary>
    public bool Covers(IPAddress address) => Address.Equals(address) || Address.Equals(IPAddress.IPv6Any)
        || (IsWildcard && address.AddressFamily == AddressFamily.InterNetwork);

    public override string ToString() => IsUnix ? $"unix {Path}" : $"{Protocol} {new IPEndPoint(Address, Port)}";
}
