namespace Microkernel.Drivers.Iscsi.Sessions;

/// <summary>A login as it is declared.</summary>
/// <param name="Target">Name of the target.</param>
/// <param name="Portals">Where to log in, a session at each; never empty.</param>
/// <param name="Interface">Interface record of open-iscsi that the sessions go by.</param>
/// <param name="InitiatorName">Name that this initiator says; that of the host when null.</param>
/// <param name="Discovery">What this initiator proves when it asks which targets there are.</param>
/// <param name="Record">Settings of the login, by the names of open-iscsi's node records.</param>
internal sealed record SessionSpec(
    string Target,
    IReadOnlyList<Portal> Portals,
    string Interface,
    string? InitiatorName,
    ChapUser? Discovery,
    IReadOnlyDictionary<string, string> Record)
{
    /// <summary>Whether the resource runs also while the target is away.</summary>
    public bool IsOptional { get; init; }
}
