using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Migration;

namespace Microkernel.Drivers.Libvirt;

/// <summary>The driver's files on this host. They are gone at each boot.</summary>
internal sealed class GuestFiles(string folder)
{
    private const UnixFileMode ReadWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    public MigrationRecords Migrations { get; } = new(folder);

    /// <summary>What is left to clean up after each guest. No guest's name has a dot.</summary>
    public ResourceNotes Leftovers { get; } = new(Path.Combine(folder, ".leftovers"));

    /// <summary>The guest's cloud-init disk, which libvirt hands to QEMU's user.</summary>
    public string SeedOf(string guest) => Path.Combine(folder, $"{guest}.iso");

    public string ConsoleOf(string guest) => Path.Combine(folder, $"{guest}.tty");

    /// <summary>Exists while this host's files of UEFI and the TPM may be newer than the state volume.</summary>
    public string StateMarkOf(string guest) => Path.Combine(folder, $"{guest}.state");

    /// <summary>Where qemu-img or restic says how far a backup is. The cleanup after a stop leaves it alone.</summary>
    public string ProgressOf(string guest)
    {
        CreateFolder();
        return Path.Combine(folder, $"{guest}.progress");
    }

    /// <summary>Exists while a resource of libvirt:host is started.</summary>
    public string MarkOf(string host) => Path.Combine(folder, $"{host}.started");

    /// <summary>Returns a path in a folder of the guest that only root can enter.</summary>
    public string PrivateOf(string guest, string name)
    {
        CreateFolder();
        var own = Directory.CreateDirectory(Path.Combine(folder, guest), ReadWrite | UnixFileMode.UserExecute);
        return Path.Combine(own.FullName, name);
    }

    /// <summary>Replaces a file by one that only its owner can read.</summary>
    public void Write(string path, ReadOnlySpan<byte> content)
    {
        CreateFolder();
        File.Delete(path);
        using var file = new FileStream(
            path,
            new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write, UnixCreateMode = ReadWrite });
        file.Write(content);
    }

    public void Remove(string guest)
    {
        if (File.Exists(SeedOf(guest)))
        {
            File.Delete(SeedOf(guest));
        }

        if (Directory.Exists(Path.Combine(folder, guest)))
        {
            Directory.Delete(Path.Combine(folder, guest), recursive: true);
        }
    }

    /// <summary>QEMU's user must be able to enter it, whatever the driver's umask is.</summary>
    private void CreateFolder() => Directory.CreateDirectory(folder).UnixFileMode =
        ReadWrite | UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;
}
