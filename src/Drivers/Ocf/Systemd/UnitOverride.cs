using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Keeps systemd from acting on a unit by itself while the cluster runs it: a drop-in, gone with the next boot. systemd does not
/// restart the unit, and at shutdown stops it after the cluster has.
/// </summary>
/// <param name="folder">Folder of units that last until the next boot, /run/systemd/system.</param>
internal sealed class UnitOverride(string folder)
{
    private const string Name = "50-microkernel.conf";

    /// <summary>Writes the drop-in of a unit; false when it is there.</summary>
    public bool Write(string unit)
    {
        var path = PathOf(unit);
        if (File.Exists(path)) return false;
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        var text = "[Unit]\nBefore=microkerneld.service microkernel-node.service\n";
        if (unit.EndsWith(UnitFiles.Service, StringComparison.Ordinal)) text += "\n[Service]\nRestart=no\n";
        WholeFile.Write(path, text);
        return true;
    }

    /// <summary>Removes the drop-in of a unit; false when there is none.</summary>
    public bool Remove(string unit)
    {
        if (!File.Exists(PathOf(unit))) return false;
        File.Delete(PathOf(unit));
        return true;
    }

    private string PathOf(string unit) => Path.Combine(folder, unit + ".d", Name);
}
