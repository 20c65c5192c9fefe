using System.Reflection;
using Microkernel.Api.Configuration;
using Microkernel.Kernel;
using Microkernel.Kernel.State;

namespace Microkernel.Core.Hosting;

/// <summary>Creates the <see cref="NodeIdentity"/> of this core.</summary>
internal static class NodeIdentityFactory
{
    public static NodeIdentity Create(CoreOptions options) => new(
        options.Cluster, options.Node, Guid.NewGuid().ToString("N")[..12],
        CoreEpoch.Raise(options.DataDirectory, TimeProvider.System),
        Version, ReadBootId());

    /// <summary>Version of the software.</summary>
    public static string Version { get; } =
        typeof(NodeIdentityFactory).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()
            ?.InformationalVersion.Split('+')[0] ?? "unknown";

    /// <summary>
    /// random(4): a new one at each boot. Missing in some containers; then nothing is concluded from it.
    /// </summary>
    public static string ReadBootId()
    {
        const string Path = "/proc/sys/kernel/random/boot_id";
        return File.Exists(Path) ? File.ReadAllText(Path).Trim() : "";
    }
}
