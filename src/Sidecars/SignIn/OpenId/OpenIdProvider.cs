using System.Text.Json;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace Microkernel.SignIn.OpenId;

/// <summary>Reads and checks a provider's configuration (OpenID Connect Discovery 1.0, section 3).</summary>
internal static class OpenIdProvider
{
    /// <summary>Returns whether a URL is one that no network can read.</summary>
    public static bool IsSecure(string url) =>
        Uri.TryCreate(url, UriKind.Absolute, out var uri)
        && (uri.Scheme == "https" || uri is { Scheme: "http", IsLoopback: true });

    /// <exception cref="FormatException">It is another's, or lacks something.</exception>
    public static OpenIdConnectConfiguration Read(string document, string expectedIssuer)
    {
        // The library's reader refuses the whole document for a wrong type in a field that is not needed here.
        var json = JsonElement.Parse(document);
        var provider = new OpenIdConnectConfiguration
        {
            Issuer = json.Text("issuer"),
            AuthorizationEndpoint = json.Text("authorization_endpoint"),
            TokenEndpoint = json.Text("token_endpoint"),
            JwksUri = json.Text("jwks_uri"),
            UserInfoEndpoint = json.Text("userinfo_endpoint"),
        };
        json.Texts("scopes_supported").ForEach(provider.ScopesSupported.Add);
        json.Texts("token_endpoint_auth_methods_supported").ForEach(provider.TokenEndpointAuthMethodsSupported.Add);
        if (provider.Issuer?.TrimEnd('/') != expectedIssuer.TrimEnd('/'))
        {
            throw new FormatException($"it calls itself '{provider.Issuer}', but --oidc-issuer is '{expectedIssuer}'");
        }

        RequireSecure("authorization_endpoint", provider.AuthorizationEndpoint);
        RequireSecure("token_endpoint", provider.TokenEndpoint);
        RequireSecure("jwks_uri", provider.JwksUri);
        if (provider.UserInfoEndpoint is { } userInfo)
        {
            RequireSecure("userinfo_endpoint", userInfo);
        }

        return provider;
    }

    /// <summary>Whether it takes the client's secret only in the body; the header is the standard's default.</summary>
    public static bool WantsSecretInBody(this OpenIdConnectConfiguration provider) =>
        provider.TokenEndpointAuthMethodsSupported.Contains("client_secret_post")
        && !provider.TokenEndpointAuthMethodsSupported.Contains("client_secret_basic");

    private static void RequireSecure(string name, string? url)
    {
        if (url is null || !IsSecure(url))
        {
            throw new FormatException($"its {name} is '{url}': expected an https URL");
        }
    }
}
