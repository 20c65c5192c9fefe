namespace Microkernel.Workflows;

/// <summary>Existing data that a new database begins with: an adopted one, or that of a deleted one.</summary>
/// <param name="AccessRules">Its rules of pg_hba.conf.</param>
/// <param name="UserMaps">Its lines of pg_ident.conf.</param>
/// <param name="HasCertificate">Whether it uses TLS with a certificate that its administrator has provided.</param>
internal sealed record PostgresOrigin(List<string> AccessRules, List<string> UserMaps, bool HasCertificate)
{
    public const string Replication = "patroni_replication", Rewind = "patroni_rewind";

    /// <summary>The host and Debian's name of the database, such as 17/main.</summary>
    public (string Node, string Cluster)? Adopted { get; init; }

    /// <summary>Its major version, if a host would otherwise choose a later one for its copy.</summary>
    public string? Version { get; init; }

    /// <summary>Lines that were added to its earlier File: those of the section postgresql, then the others.</summary>
    public string AddedSettings { get; init; } = "";

    /// <summary>The port of an adopted database.</summary>
    public int? Port { get; init; }

    /// <summary>Whether its own rules let postgres in without a password, so that no rule may shadow them.</summary>
    public bool AdmitsPostgres => AccessRules.Select(rule => rule.Split(' '))
        .FirstOrDefault(words => words is ["local", not "replication", ..])
        is [_, "all", "postgres" or "all", "peer" or "ident" or "trust", ..];

    /// <summary>For people: what will happen to it.</summary>
    public List<string> Notes { get; init; } = [];
}
