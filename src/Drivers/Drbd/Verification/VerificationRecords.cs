using System.Text;

namespace Microkernel.Drivers.Drbd.Verification;

/// <summary>Keeps each resource's finding, and the time of its last comparison, across reboots.</summary>
internal sealed class VerificationRecords(string folder)
{
    /// <summary>Returns the finding. A file that a power cut left incomplete counts as a suspect copy.</summary>
    public Finding FindingOf(string resource) => !File.Exists(FindingPath(resource)) ? Finding.None
        : Enum.TryParse<Finding>(File.ReadAllText(FindingPath(resource)), out var finding) ? finding
        : Finding.Suspect;

    public void Record(string resource, Finding finding)
    {
        Directory.CreateDirectory(folder);
        if (finding == Finding.None)
        {
            File.Delete(FindingPath(resource));
            return;
        }

        using var file = File.Create(FindingPath(resource));
        file.Write(Encoding.ASCII.GetBytes($"{finding}\n"));
        file.Flush(flushToDisk: true);
    }

    public DateTimeOffset? LastComparisonOf(string resource) =>
        File.Exists(TimePath(resource)) ? File.GetLastWriteTimeUtc(TimePath(resource)) : null;

    public void RecordComparison(string resource, DateTimeOffset time)
    {
        Directory.CreateDirectory(folder);
        File.WriteAllText(TimePath(resource), "");
        File.SetLastWriteTimeUtc(TimePath(resource), time.UtcDateTime);
    }

    private string FindingPath(string resource) => Path.Combine(folder, $"{resource}.mismatch");

    private string TimePath(string resource) => Path.Combine(folder, $"{resource}.verified");
}
