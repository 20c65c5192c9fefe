using System.Net;
using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>The addresses and mounts of this host, each by a name that people can read.</summary>
internal static class HostHoldings
{
    public static HashSet<string> Read() =>
    [
        .. ServiceAddress.OfHost().Where(address => !address.IsIPv6LinkLocal).Select(NameOf),
        .. MountEvents.Points().Select(NameOf),
    ];

    /// <summary>Logins, credentials and namespaces bring mounts below /run at any time.</summary>
    public static bool ComesByItself(string name) => name.StartsWith($"{NameOf("/run")}/", StringComparison.Ordinal);

    /// <summary>The address or mount that a resource of a well-known agent consists of; otherwise null.</summary>
    public static string? Of(ResourceOperation operation) =>
        ServiceAddress.Of(operation.Agent, operation.Parameters) is { } address ? NameOf(address.Ip)
        : operation.Agent == "ocf:heartbeat:Filesystem"
            && operation.Parameters.Values.TryGetValue("directory", out var directory) ? NameOf(directory)
        : operation.Agent.Split(':', 2) is ["systemd" or "service", var unit]
            && unit.EndsWith(".mount", StringComparison.Ordinal) ? NameOf(PointOf(unit))
        : null;

    /// <summary>A mount unit is named after its path (systemd.unit(5), "String Escaping").</summary>
    private static string PointOf(string unit) => Uri.UnescapeDataString(
        Path.GetFileNameWithoutExtension(unit).Replace('-', '/').Replace(@"\x", "%", StringComparison.Ordinal));

    private static string NameOf(IPAddress address) => $"the address {Subject.Address(address).Name}";

    private static string NameOf(string mountPoint) => $"the mount /{Subject.Path(mountPoint).Name}";
}
