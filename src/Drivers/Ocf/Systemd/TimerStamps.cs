namespace Microkernel.Drivers.Ocf;

/// <summary>
/// A timer with <c>Persistent=true</c> catches up on the dates since the time of its stamp file (systemd.timer(5)).
/// Each host has its own, which knows nothing of the runs on the other.
/// </summary>
internal static class TimerStamps
{
    private const string Folder = "/var/lib/systemd/timers";

    /// <summary>Keeps the timers among some units from catching up at their start.</summary>
    public static void Renew(IEnumerable<UnitState> units)
    {
        var stamps = units.Where(unit => !unit.Runs).Select(unit => $"{Folder}/stamp-{unit.Id}");
        foreach (var stamp in stamps.Where(File.Exists))
        {
            File.SetLastWriteTimeUtc(stamp, DateTime.UtcNow);
        }
    }
}
