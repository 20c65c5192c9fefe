using Microkernel.Driver;
using Microkernel.Drivers.Bonding.Settings;

namespace Microkernel.Drivers.Bonding.Watching;

/// <summary>
/// Remembers which resources are started here, and with what: an interface that is kept when its resource stops looks
/// the same afterwards. A note has kind, device, ports and addresses.
/// </summary>
internal sealed class StartedResources(string folder)
{
    private readonly ResourceNotes _notes = new(folder);

    /// <summary>Those that are started.</summary>
    public IReadOnlyList<string> Resources => _notes.Resources;

    /// <summary>As much of what a resource was started with as a watch and a change need; null when it is not
    /// started.</summary>
    public InterfaceSettings? Find(string resource) =>
        _notes.Find(resource)?.Split(' ') is [var kind, var device, var ports, var addresses]
            ? new InterfaceSettings
            {
                Resource = resource,
                Kind = Enum.Parse<InterfaceKind>(kind),
                Device = device,
                Ports = ports.Split(',', StringSplitOptions.RemoveEmptyEntries),
                Addresses =
                    [.. addresses.Split(',', StringSplitOptions.RemoveEmptyEntries).Select(IPNetworkAddress.Parse)],
            }
            : null;

    public void Add(string resource, InterfaceSettings settings) => _notes.Write(
        resource,
        $"{settings.Kind} {settings.Device} {string.Join(',', settings.Ports)} {string.Join(',', settings.Addresses)}");

    public void Remove(string resource) => _notes.Remove(resource);
}
