using System.Text.Json;

namespace Microkernel.SignIn.OpenId;

/// <summary>What a provider says of itself (OpenID Connect Discovery 1.0, section 3).</summary>
internal sealed record OpenIdProvider(
    string Issuer, string AuthorizationUrl, string TokenUrl, string KeysUrl, string? UserInfoUrl)
{
    public bool HasGroupsScope { get; private init; }

    /// <summary>Whether it takes the client's secret only in the body; the header is the standard's default.</summary>
    public bool WantsSecretInBody { get; private init; }

    /// <summary>Returns whether a URL is one that no network can read.</summary>
    public static bool IsSecure(string url) =>
        Uri.TryCreate(url, UriKind.Absolute, out var uri)
        && (uri.Scheme == "https" || uri is { Scheme: "http", IsLoopback: true });

    /// <exception cref="FormatException">It is another's, or lacks something.</exception>
    public static OpenIdProvider Read(JsonElement document, string expectedIssuer)
    {
        var issuer = document.Text("issuer") ?? "";
        if (issuer.TrimEnd('/') != expectedIssuer.TrimEnd('/'))
        {
            throw new FormatException($"it calls itself '{issuer}', but --oidc-issuer is '{expectedIssuer}'");
        }

        var methods = document.Texts("token_endpoint_auth_methods_supported");
        return new OpenIdProvider(
            issuer, Url("authorization_endpoint"), Url("token_endpoint"), Url("jwks_uri"),
            document.Text("userinfo_endpoint") is null ? null : Url("userinfo_endpoint"))
        {
            HasGroupsScope = document.Texts("scopes_supported").Contains("groups"),
            WantsSecretInBody = methods.Contains("client_secret_post") && !methods.Contains("client_secret_basic"),
        };

        string Url(string name) => document.Text(name) is { } url && IsSecure(url)
            ? url
            : throw new FormatException($"its {name} is '{document.Text(name)}': expected an https URL");
    }
}
