using Microkernel.Driver;

namespace Microkernel.Backups;

/// <summary>What is backed up: a guest, or a volume by itself. Pure.</summary>
/// <param name="Name">The one that its agent knows.</param>
/// <param name="Agent">Of its resource.</param>
/// <param name="Volumes">Each becomes an image.</param>
/// <param name="Parameters">For the manifest, so none is secret.</param>
internal sealed record BackupSubject(
    string Name, string Agent, IReadOnlyList<string> Volumes, IReadOnlyDictionary<string, string> Parameters)
{
    public BackupSchedule? Schedule { get; init; }

    /// <summary>Retention leaves the backups that were made with another one.</summary>
    public string? Series { get; init; }

    public bool Compresses { get; init; }

    /// <summary>The code of its problems.</summary>
    public required string Code { get; init; }

    /// <summary>The command by which an administrator backs it up.</summary>
    public required string Command { get; init; }

    public ResourceProblem ProblemOfMiss(string place, string reason) => new(
        Code, $"{Name} has missed its backup to {place}: {reason.TrimEnd('.')}.", $"Fix that, and try it: {Command}");

    public ResourceProblem ProblemOfDamage(string damage) => new(
        Code, $"Of the stored backups of {Name}, {damage.TrimEnd('.')}.",
        "Check the target's disks. The next backup looks again.");
}
