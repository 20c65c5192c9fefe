using System.Buffers.Text;
using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;
using Microsoft.IdentityModel.Tokens;

namespace Microkernel.SignIn.OpenId;

/// <summary>
/// Signs people in by the authorization code flow with PKCE (RFC 7636). The browser keeps the verifier, of which
/// challenge and nonce are hashes: nothing is kept here, and any node can finish what another has begun.
/// </summary>
internal sealed class OpenIdClient(OpenIdOptions options, HttpMessageHandler handler, TimeProvider time) : IDisposable
{
    private const int AnswerBytesMax = 1 << 20, RandomBytes = 32, DescriptionLengthMax = 500;

    /// <summary>Strangers can begin sign-ins, and shall not make this node ask the provider each time.</summary>
    private static readonly TimeSpan DiscoveryLifetime = TimeSpan.FromSeconds(10);

    private readonly HttpClient _http =
        new(handler) { Timeout = TimeSpan.FromSeconds(12), MaxResponseContentBufferSize = AnswerBytesMax };
    private readonly Lock _lock = new();
    private (Task<OpenIdConnectConfiguration> Answer, long Asked)? _discovery;

    public string Label { get; } = options.Label.Length > 0 ? options.Label : new Uri(options.Issuer).Host;

    /// <exception cref="RefusalException">The provider does not answer.</exception>
    public Task<BeginOpenIdResponse> BeginAsync(string redirectUri) => WithProviderAsync(provider =>
    {
        var (state, verifier) = (Random(), Random());
        IReadOnlyList<string> scopes = options.Scopes.Count > 0 ? options.Scopes
            : provider.ScopesSupported.Contains("groups") ? ["profile", "email", "groups"] : ["profile", "email"];
        var url = new OpenIdConnectMessage
        {
            IssuerAddress = provider.AuthorizationEndpoint,
            EnableTelemetryParameters = false,
            ResponseType = OpenIdConnectResponseType.Code,
            ClientId = options.ClientId,
            RedirectUri = redirectUri,
            Scope = string.Join(' ', scopes.Prepend("openid").Distinct()),
            State = state,
            Nonce = NonceOf(verifier),
            Parameters = { ["code_challenge"] = Hash(verifier), ["code_challenge_method"] = "S256" },
        }.CreateAuthenticationRequestUrl();
        return Task.FromResult(new BeginOpenIdResponse { Url = url, State = state, Verifier = verifier });
    });

    /// <exception cref="RefusalException">The provider does not answer or vouch for anybody, or its user has no
    /// role.</exception>
    public Task<Person> FinishAsync(string code, string verifier, string redirectUri) =>
        WithProviderAsync(async provider =>
        {
            var tokens = await RedeemAsync(provider, code, verifier, redirectUri);
            // Sign-ins are rare: with fresh keys for each, the provider may change them at any time.
            var keys = new JsonWebKeySet(await GetAsync(provider.JwksUri));
            var claims = await IdToken.ReadAsync(
                tokens, keys, provider.Issuer, options.ClientId, NonceOf(verifier), time.GetUtcNow());
            var subject = claims.Text("sub")!;
            var more = await UserInfoAsync(provider, tokens.AccessToken, keys, claims);
            var name = ((string[])[options.NameClaim, "email", "sub"])
                .Select(claim => claims.Text(claim) ?? more.Text(claim))
                .FirstOrDefault(Person.IsName)
                    ?? throw new FormatException($"neither {options.NameClaim}, email nor sub can be a name");
            return new Person(name, RoleOf(name, claims, more), Person.IsName(subject) ? subject : "");
        });

    public void Dispose() => _http.Dispose();

    private static string Random() => Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(RandomBytes));

    private static string Hash(string text) => Base64Url.EncodeToString(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    /// <summary>Ties the ID token to the browser that began, also where the provider ignores PKCE.</summary>
    private static string NonceOf(string verifier) => Hash($"nonce {verifier}");

    /// <summary>Asks for the user info if the ID token lacks the groups or the name.</summary>
    private async Task<JsonElement> UserInfoAsync(
        OpenIdConnectConfiguration provider, string accessToken, JsonWebKeySet keys, JsonElement claims)
    {
        var hasGroups = claims.Texts(options.GroupsClaim).Count > 0;
        if (provider.UserInfoEndpoint is not { } url || (hasGroups && claims.Text(options.NameClaim) is not null))
        {
            return default;
        }

        try
        {
            var text = (await GetAsync(url, accessToken)).Trim();
            var info = text.StartsWith('{') ? JsonElement.Parse(text) : await IdToken.VerifyAsync(
                text, keys, provider.Issuer, options.ClientId, time.GetUtcNow(), mustExpire: false);
            return info.Text("sub") == claims.Text("sub")
                ? info
                : throw new FormatException("its user info is of another user than its ID token");
        }
        catch (Exception e) when (hasGroups && e is HttpRequestException or OperationCanceledException
            or JsonException or FormatException or RefusalException)
        {
            // The token has all that a sign-in needs, and another claim serves as the name.
            return default;
        }
    }

    private string RoleOf(string name, JsonElement claims, JsonElement userInfo)
    {
        var claim = options.GroupsClaim;
        if (claim == "email" && (claims.IsFalse("email_verified") || userInfo.IsFalse("email_verified")))
        {
            var unverified = $"{Label} has not verified the mail address of {name}";
            throw new RefusalException(StatusCode.PermissionDenied, unverified, unverified);
        }

        // Keycloak writes a group as its path. Elsewhere a name with a slash is another group.
        var hasPaths = options.Issuer.Contains("/realms/", StringComparison.Ordinal);
        var groups = claims.Texts(claim) is [_, ..] signed ? signed : userInfo.Texts(claim);
        if (options.Groups.RoleOf(one => groups.Contains(one) || (hasPaths && groups.Contains($"/{one}"))) is { } role)
        {
            return role;
        }

        throw claims.Text($"_claim_names.{claim}") is not null
            ? new RefusalException(
                StatusCode.PermissionDenied, $"{Label} has not sent the groups of {name}, who may be in too many",
                $"the claim {claim} of {name} only refers to another service: have the provider send just the groups"
                    + " that are assigned to this client, or use its roles with --oidc-groups-claim roles")
            : new RefusalException(
                StatusCode.PermissionDenied, $"{name} is in no group that has a role in this cluster",
                $"{name} has [{string.Join(", ", groups.Where(Person.IsName))}] in the claim {claim}: "
                    + $"expected one of {string.Join(", ", options.Groups.Rules)}");
    }

    private async Task<T> WithProviderAsync<T>(Func<OpenIdConnectConfiguration, Task<T>> work)
    {
        try
        {
            Task<OpenIdConnectConfiguration> discovery;
            lock (_lock)
            {
                if (_discovery is not { } last
                    || last.Answer.IsCompleted && time.GetElapsedTime(last.Asked) > DiscoveryLifetime)
                {
                    _discovery = (DiscoverAsync(), time.GetTimestamp());
                }

                discovery = _discovery.Value.Answer;
            }
            return await work(await discovery);
        }
        catch (Exception e)
            when (e is HttpRequestException or OperationCanceledException or JsonException or FormatException
                or ArgumentException or IOException or UnauthorizedAccessException)
        {
            throw new RefusalException(
                StatusCode.Unavailable, $"{Label} cannot be used now: the log of microkernel-signin says why",
                $"{options.Issuer}: {e.Message} {e.InnerException?.Message}".TrimEnd());
        }
    }

    private async Task<OpenIdConnectConfiguration> DiscoverAsync() =>
        OpenIdProvider.Read(
            await GetAsync($"{options.Issuer.TrimEnd('/')}/.well-known/openid-configuration"), options.Issuer);

    private async Task<OpenIdConnectMessage> RedeemAsync(
        OpenIdConnectConfiguration provider, string code, string verifier, string redirectUri)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, provider.TokenEndpoint);
        var form = new Dictionary<string, string>
        {
            ["grant_type"] = "authorization_code",
            ["code"] = code,
            ["code_verifier"] = verifier,
            ["redirect_uri"] = redirectUri,
        };
        var secret = options.SecretFile.Length > 0 ? (await File.ReadAllTextAsync(options.SecretFile)).Trim() : null;
        if (secret is null || provider.WantsSecretInBody())
        {
            form["client_id"] = options.ClientId;
            if (secret is not null)
            {
                form["client_secret"] = secret;
            }
        }
        else
        {
            // RFC 6749, section 2.3.1.
            var pair = $"{Uri.EscapeDataString(options.ClientId)}:{Uri.EscapeDataString(secret)}";
            request.Headers.Authorization = new AuthenticationHeaderValue(
                "Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(pair)));
        }
        request.Content = new FormUrlEncodedContent(form);
        using var response = await _http.SendAsync(request);
        if (response.StatusCode is not (HttpStatusCode.BadRequest or HttpStatusCode.Unauthorized))
        {
            var tokens = JsonElement.Parse(await ReadAsync(request, response));
            return new OpenIdConnectMessage
            {
                IdToken = tokens.Text("id_token") ?? throw new FormatException("it gave no ID token"),
                AccessToken = tokens.Text("access_token"),
            };
        }

        var answer = JsonElement.Parse(await response.Content.ReadAsStringAsync());
        var error = answer.Text("error");
        var refusal = $"{Label} refuses the sign-in ({(Person.IsName(error) ? error : "without a reason")})";
        throw new RefusalException(
            StatusCode.Unauthenticated, refusal,
            answer.Text("error_description") is { } why
                ? $"{refusal}: {ForLog(why, secret, code, verifier)}"
                : refusal);
    }

    /// <summary>Makes one line of a provider's text, which may repeat what it was sent.</summary>
    private static string ForLog(string text, params string?[] secrets)
    {
        foreach (var secret in secrets.Where(secret => !string.IsNullOrEmpty(secret)))
        {
            text = text.Replace(secret!, "***", StringComparison.Ordinal);
        }

        return string.Concat(text.Take(DescriptionLengthMax).Select(sign => char.IsControl(sign) ? ' ' : sign));
    }

    private async Task<string> GetAsync(string url, string? accessToken = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, url);
        if (accessToken is not null)
        {
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", accessToken);
        }

        using var response = await _http.SendAsync(request);
        return await ReadAsync(request, response);
    }

    private static async Task<string> ReadAsync(HttpRequestMessage request, HttpResponseMessage response) =>
        response.IsSuccessStatusCode
            ? await response.Content.ReadAsStringAsync()
            : throw new HttpRequestException($"{request.RequestUri} answers {(int)response.StatusCode}");
}
