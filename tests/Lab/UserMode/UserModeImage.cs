using Microkernel.EndToEnd.Machines;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.UserMode;

/// <summary>What a host under User-Mode Linux boots from, in a folder named after what it is made from.</summary>
public sealed class UserModeImage(HostSpec host)
{
    private static readonly string[] Sources = [LabPaths.Asset("user-mode/files"), LabPaths.Asset("systemd/files")];
    private static readonly string Builder = LabPaths.Asset("user-mode/build-image");

    private readonly string _folder = Path.Combine(
        MachineImage.Cache,
        "user-mode-" + MachineImage.Hash(string.Concat(
            Sources.SelectMany(folder => Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories))
                .Order(StringComparer.Ordinal).Append(Builder).Select(File.ReadAllText)
                .Append(host.Suite).Append(string.Join(',', host.Packages)))));

    /// <summary>Gets the root in which the kernel runs, with the recent C library that it needs.</summary>
    public string Kernel => Path.Combine(_folder, "kernel");

    /// <summary>Gets the disk of which each host has a copy. It is made last.</summary>
    public string Disk => Path.Combine(_folder, "root.disk");

    /// <summary>Gets the key to the hosts' ssh.</summary>
    public string Key => Path.Combine(_folder, "key");

    /// <summary>Gets the command that makes all this.</summary>
    public string[] BuildLine => ["sh", Builder, host.Suite, _folder, .. host.Packages];
}
