namespace Microkernel.Cli.Migration;

/// <summary>What a finding means for a cut-over.</summary>
internal enum FindingWeight
{
    /// <summary>It stops the command.</summary>
    Obstacle,

    /// <summary>It stops the command unless the operator accepts it.</summary>
    Difference,

    /// <summary>It stops nothing.</summary>
    Warning,
}

/// <summary>Something to know before resources change their manager.</summary>
/// <param name="Weight">What it means.</param>
/// <param name="Message">What was found.</param>
/// <param name="Remedy">What to do; may be empty.</param>
internal sealed record MigrationFinding(FindingWeight Weight, string Message, string Remedy = "")
{
    /// <summary>Gets its weight as people and programs read it.</summary>
    public string Word => Weight.ToString().ToLowerInvariant();

    /// <summary>Creates an obstacle.</summary>
    public static MigrationFinding Obstacle(string message, string remedy) =>
        new(FindingWeight.Obstacle, message, remedy);
}
