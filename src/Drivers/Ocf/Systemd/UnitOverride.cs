using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Keeps systemd from acting on a unit by itself while the cluster runs it: a drop-in, gone with the next boot. systemd
/// does not restart the unit, and at shutdown leaves it running until the cluster has stopped it.
/// </summary>
/// <param name="folder">Folder of units that last until the next boot, /run/systemd/system.</param>
internal sealed class UnitOverride(string folder)
{
    /// <summary>The unit whose stop moves the host's resources away.</summary>
    private const string Drain = "microkernel-node.service";

    // Drop-ins apply in the order of their names, whatever their folder: this one must follow `systemctl edit`'s
    // override.conf.
    private const string Name = "zzz-microkernel.conf";

    // An earlier driver may have left it.
    private const string EarlierName = "50-microkernel.conf";

    /// <summary>Whether the cluster is starting or running a unit on this node.</summary>
    public static bool Applies(UnitState unit) => HasRead(unit, Name);

    /// <summary>Marks a unit for the script drain-at-shutdown, which then lets its stop pass.</summary>
    /// <returns>What removes the mark; null if the file system is full.</returns>
    public IDisposable? MarkStopping(UnitState unit)
    {
        var path = PathOf(unit, "microkernel-stopping");
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            return File.Create(path, bufferSize: 0, FileOptions.DeleteOnClose);
        }
        catch (IOException)
        {
            return null;
        }
    }

    /// <summary>Writes the drop-in of a unit; returns whether systemd has yet to read it.</summary>
    public bool Write(UnitState unit)
    {
        var path = PathOf(unit, Name);
        // Not before the core: restarted together with a slow unit, it would stay away until its host is fenced.
        var text = $"[Unit]\nBefore={Drain}\n";
        if (unit.Name.EndsWith(UnitFiles.Service, StringComparison.Ordinal))
        {
            text += "\n[Service]\nRestart=no\nRestartForceExitStatus=\n";
        }

        if (File.Exists(path) && File.ReadAllText(path) == text)
        {
            return !HasRead(unit, Name);
        }

        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            WholeFile.Write(path, text);
            return true;
        }
        catch (IOException) when (HasRead(unit, Name))
        {
            // The file system is full, so the drop-in of an earlier driver stays for now.
            return false;
        }
    }

    /// <summary>Removes the drop-in of a unit; returns whether systemd still applies it.</summary>
    public bool Remove(UnitState unit)
    {
        string[] names = [Name, EarlierName];
        foreach (var path in names.Select(name => PathOf(unit, name)).Where(File.Exists))
        {
            File.Delete(path);
        }

        return names.Any(name => HasRead(unit, name));
    }

    private static bool HasRead(UnitState unit, string name) =>
        unit.DropIns.Any(path => Path.GetFileName(path) == name);

    private string PathOf(UnitState unit, string name) => Path.Combine(folder, unit.Name + ".d", name);
}
