using System.Security.Cryptography;
using System.Text;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>Identifies what runs a guest on a host: a QEMU process, or a domain of Xen.</summary>
/// <param name="Name">The guest's name.</param>
/// <param name="Id">Its UUID. A guest of the same name that somebody else has defined is never touched.</param>
internal sealed record GuestProcess(string Name, Guid Id)
{
    public static GuestProcess Of(string cluster, string name) =>
        new(name, new Guid(SHA256.HashData(Encoding.UTF8.GetBytes($"{cluster}/{name}")).AsSpan(0, 16)));
}
