using Tmds.DBus.Protocol;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Stops a socket or path whose unit was refused, until the cluster starts that unit here. It would otherwise ask again
/// without a pause, and fail if it reaches its TriggerLimitBurst=.
/// </summary>
/// <param name="folder">Has a folder for each unit, with a file for each of its stopped triggers.</param>
/// <param name="bus">Where systemd is found.</param>
internal sealed class PausedTriggers(string folder, SystemdBus bus)
{
    /// <summary>Stops the triggers of a unit and its parts that have fired.</summary>
    public async Task PauseAsync(string unit, CancellationToken ct)
    {
        foreach (var trigger in (await bus.ReadWithPartsAsync(unit, ct))
            .Where(one => !one.Runs).SelectMany(one => one.Triggers))
        {
            if (Path.GetExtension(trigger) is ".socket" or ".path"
                && await bus.ReadAsync(trigger, ct) is { Sub: "running" })
            {
                Directory.CreateDirectory(Path.Combine(folder, unit));
                await File.WriteAllTextAsync(Path.Combine(folder, unit, trigger), "", ct);
                await bus.StopAloneAsync(trigger, ct);
            }
        }
    }

    public async Task ResumeAsync(string unit, CancellationToken ct)
    {
        var notes = new DirectoryInfo(Path.Combine(folder, unit));
        foreach (var note in notes.Exists ? notes.GetFiles() : [])
        {
            try
            {
                await bus.RunJobAsync("StartUnit", note.Name, ct);
            }
            catch (DBusErrorReplyException e) when (!SystemdBus.IsAbsence(e))
            {
                // It was removed or masked meanwhile.
            }

            note.Delete();
        }
    }
}
