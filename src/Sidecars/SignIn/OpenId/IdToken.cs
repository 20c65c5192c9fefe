using System.Buffers.Text;
using System.IdentityModel.Tokens.Jwt;
using System.Text.Json;
using Grpc.Core;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;
using Microsoft.IdentityModel.Tokens;

namespace Microkernel.SignIn.OpenId;

/// <summary>Checks an ID token (OpenID Connect Core 1.0, section 3.1.3.7).</summary>
internal static class IdToken
{
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromMinutes(5);

    /// <summary>Those with a public key: with the others, anyone who has the client's secret could sign.</summary>
    private static readonly string[] Algorithms =
        ["RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512"];

    /// <summary>Returns its claims.</summary>
    /// <exception cref="RefusalException">It is not the provider's, or not for this client, this sign-in or this
    /// time.</exception>
    public static async Task<JsonElement> ReadAsync(
        OpenIdConnectMessage tokens, JsonWebKeySet keys, string issuer, string clientId, string nonce,
        DateTimeOffset now)
    {
        var claims = await VerifyAsync(tokens.IdToken, keys, issuer, clientId, now, mustExpire: true);
        try
        {
            new OpenIdConnectProtocolValidator { RequireTimeStampInNonce = false }.ValidateTokenResponse(new()
            {
                ProtocolMessage = tokens,
                ValidatedIdToken = new JwtSecurityToken(tokens.IdToken),
                ClientId = clientId,
                Nonce = nonce,
            });
        }
        catch (OpenIdConnectProtocolException e)
        {
            throw Invalid(e.Message);
        }

        return string.IsNullOrEmpty(claims.Text("sub")) ? throw Invalid("it names nobody (sub)") : claims;
    }

    /// <summary>Returns the claims of what the provider has signed for this client, as its user info may be.</summary>
    /// <exception cref="RefusalException">It has not, or it has expired.</exception>
    public static async Task<JsonElement> VerifyAsync(
        string token, JsonWebKeySet keys, string issuer, string clientId, DateTimeOffset now, bool mustExpire)
    {
        var result = await new JsonWebTokenHandler().ValidateTokenAsync(token, new TokenValidationParameters
        {
            ValidIssuer = issuer,
            ValidAudience = clientId,
            IgnoreTrailingSlashWhenValidatingAudience = false,
            ValidAlgorithms = Algorithms,
            IssuerSigningKeys = keys.GetSigningKeys(),
            LifetimeValidator = (from, until, _, _) =>
                (until is null ? !mustExpire : until > now.UtcDateTime - ClockTolerance)
                && !(from > now.UtcDateTime + ClockTolerance),
        });
        if (!result.IsValid)
        {
            throw Invalid(result.Exception is SecurityTokenInvalidLifetimeException lifetime
                ? $"{Validity(lifetime, now)}, and the clock of this host says {now:u}"
                : result.Exception.Message);
        }

        return JsonElement.Parse(Base64Url.DecodeFromChars(((JsonWebToken)result.SecurityToken).EncodedPayload));
    }

    private static string Validity(SecurityTokenInvalidLifetimeException token, DateTimeOffset now) => token switch
    {
        { NotBefore: { } from } when from > now.UtcDateTime => $"it is valid only from {from:u}",
        { Expires: { } until } => $"it expired at {until:u}",
        _ => "it has no expiry (exp)",
    };

    private static RefusalException Invalid(string reason) => new(
        StatusCode.Unauthenticated, "the provider's answer is not valid: the log of microkernel-signin says why",
        $"the ID token or the signed user info is not valid: {reason}");
}
