using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Migration;

/// <summary>The last migration of each guest, in files that outlive the driver but not a boot.</summary>
/// <param name="folder">The driver's folder, which exists before anything is written.</param>
internal sealed class MigrationRecords(string folder)
{
    private const string Suffix = ".migration";

    /// <summary>A migration is under way only while it has its guest's turn, whatever its record says.</summary>
    public GuestTurns Turns { get; } = new();

    public IEnumerable<string> Guests => Directory.Exists(folder)
        ? Directory.GetFiles(folder, $"*{Suffix}").Select(path => Path.GetFileName(path)[..^Suffix.Length])
        : [];

    public MigrationRecord? Read(string guest)
    {
        try
        {
            var words = File.Exists(PathOf(guest)) ? File.ReadAllText(PathOf(guest)).Split(' ') : [];
            return words is [var phase, var id, .. var volumes]
                ? new(new(guest, Guid.Parse(id)), volumes, Enum.Parse<MigrationPhase>(phase))
                : null;
        }
        catch (FileNotFoundException)
        {
            return null;
        }
    }

    /// <summary>Records a new migration, and forgets those of guests that had its volumes before.</summary>
    public void Begin(MigrationRecord migration)
    {
        foreach (var guest in Guests.Where(guest => Read(guest) is { Phase: MigrationPhase.Ended } earlier
            && earlier.Volumes.Intersect(migration.Volumes).Any()))
        {
            File.Delete(PathOf(guest));
        }

        Write(migration);
    }

    public void Write(MigrationRecord migration) => WholeFile.Write(
        PathOf(migration.Guest), $"{migration.Phase} {migration.Process.Id} {string.Join(' ', migration.Volumes)}");

    private string PathOf(string guest) => Path.Combine(folder, guest + Suffix);
}
