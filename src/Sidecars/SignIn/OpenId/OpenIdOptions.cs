namespace Microkernel.SignIn.OpenId;

/// <summary>
/// Which OpenID provider is trusted, and how its claims are read. <see cref="SignInArguments"/> has the defaults.
/// </summary>
/// <param name="Issuer">Its URL.</param>
/// <param name="ClientId">What it calls the console.</param>
internal sealed record OpenIdOptions(string Issuer, string ClientId)
{
    /// <summary>File with the client's secret, read at each sign-in; empty for a public client.</summary>
    public string SecretFile { get; init; } = "";

    /// <summary>What people call the provider; empty for its host.</summary>
    public string Label { get; init; } = "";

    /// <summary>Scopes besides openid; empty for the usual ones.</summary>
    public IReadOnlyList<string> Scopes { get; init; } = [];

    public required string NameClaim { get; init; }

    public required string GroupsClaim { get; init; }

    public required RoleGroups Groups { get; init; }
}
