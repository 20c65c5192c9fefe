using System.Buffers.Text;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Grpc.Core;
using Microkernel.SignIn;
using Microkernel.SignIn.OpenId;
using Microkernel.SignIn.Passwords;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Logging.Abstractions;

namespace Microkernel.Drivers.Tests.SignIn;

/// <summary>A provider that gets things wrong. The part <c>signin</c> has a real one.</summary>
public sealed class OpenIdClientTests : IDisposable
{
    private const string Issuer = "https://id.invalid", Back = "https://ha.invalid/";

    private readonly ManualTime _time = new() { Wall = DateTimeOffset.FromUnixTimeSeconds(1_800_000_000) };
    private readonly Provider _provider = new();
    private OpenIdOptions _options = new(Issuer, "ha")
    {
        NameClaim = "preferred_username",
        GroupsClaim = "groups",
        Groups = new RoleGroups(RoleGroups.Defaults),
    };

    private OpenIdClient Client => field ??= new OpenIdClient(_options, _provider, _time);

    public void Dispose()
    {
        Client.Dispose();
        _provider.Dispose();
    }

    [Fact]
    public async Task User_InSeveralGroups_HasTheHighestRole()
    {
        _provider.Claims["groups"] = new JsonArray("staff", "microkernel-viewer", "microkernel-operator");

        Assert.Equal(new Person("anna", "operator", "17"), await SignInAsync());
    }

    [Fact]
    public async Task Groups_NotInTheIdToken_ComeFromTheUserInfo_OfTheSameUserOnly()
    {
        _provider.Claims.Remove("groups");
        _provider.UserInfo["groups"] = "microkernel-viewer";
        Assert.Equal("viewer", (await SignInAsync()).Role);

        _provider.UserInfo["sub"] = "18";
        Assert.Contains("another user", (await RefusalAsync()).Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task User_InNoGroupWithARole_IsRefused_AndTheLogNamesTheGroups()
    {
        _provider.Claims["groups"] = new JsonArray("staff");

        var refusal = await RefusalAsync();

        Assert.Equal(StatusCode.PermissionDenied, refusal.Code);
        Assert.Contains("anna has [staff] in the claim groups", refusal.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Name_WithControlCharacters_GivesWayToTheNextClaim()
    {
        _provider.Claims["preferred_username"] = "anna\nroot";
        _provider.Claims["email"] = "anna@example.org";

        Assert.Equal("anna@example.org", (await SignInAsync()).Name);
    }

    [Theory]
    [InlineData("iss", "\"https://other.invalid\"")]
    [InlineData("aud", "\"wiki\"")]
    [InlineData("azp", "\"wiki\"")]
    [InlineData("exp", "1799999000")]
    [InlineData("exp", "null")]
    [InlineData("nbf", "1800001000")]
    [InlineData("nonce", "\"of another browser\"")]
    [InlineData("nonce", "\"\"")]
    [InlineData("at_hash", "\"of another access token\"")]
    [InlineData("sub", "\"\"")]
    public async Task IdToken_WithAWrongClaim_IsRefused(string claim, string value)
    {
        _provider.Claims[claim] = JsonNode.Parse(value);

        Assert.Equal(StatusCode.Unauthenticated, (await RefusalAsync()).Code);
    }

    [Theory]
    [InlineData("none")]
    [InlineData("HS256")]
    [InlineData("ES256")]
    public async Task IdToken_NotSignedByTheProvidersKey_IsRefused(string algorithm)
    {
        using var other = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        _provider.Algorithm = algorithm;
        _provider.Sign = text => algorithm switch
        {
            "none" => [],
            "HS256" => HMACSHA256.HashData("ha"u8, text),
            _ => other.SignData(text, HashAlgorithmName.SHA256),
        };

        Assert.Equal(StatusCode.Unauthenticated, (await RefusalAsync()).Code);
    }

    [Theory]
    [InlineData("issuer", "https://other.invalid", "it calls itself 'https://other.invalid'")]
    [InlineData("token_endpoint", "http://id.invalid/token", "expected an https URL")]
    [InlineData("authorization_endpoint", "javascript:0", "expected an https URL")]
    [InlineData("jwks_uri", Issuer + "/gone", "/gone answers 404")]
    public async Task Provider_ThatDescribesItselfWrongly_IsNotUsed(string field, string value, string reason)
    {
        _provider.Discovery[field] = value;

        var refusal = await RefusalAsync();

        Assert.Equal(StatusCode.Unavailable, refusal.Code);
        Assert.Contains(reason, refusal.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Provider_ThatWasDown_IsAskedAgainAfterAWhile()
    {
        _provider.IsDown = true;
        Assert.Equal(StatusCode.Unavailable, (await RefusalAsync()).Code);

        _provider.IsDown = false;
        await RefusalAsync();
        _time.Advance(TimeSpan.FromMinutes(1));

        Assert.Equal("admin", (await SignInAsync()).Role);
    }

    [Theory]
    [InlineData("/realms/office", "operator")]
    [InlineData("", "viewer")]
    public async Task Group_AsAPath_CountsAtTheTopOfKeycloakOnly(string realm, string role)
    {
        _options = _options with { Issuer = Issuer + realm };
        _provider.Discovery["issuer"] = Issuer + realm;
        _provider.Claims["iss"] = Issuer + realm;
        _provider.Claims["groups"] =
            new JsonArray("/guests/microkernel-admin", "/microkernel-operator", "microkernel-viewer");

        Assert.Equal(role, (await SignInAsync()).Role);
    }

    [Theory]
    [InlineData("realm_access.roles", "realm_access", """{"roles":["microkernel-viewer"]}""")]
    [InlineData("https://ha.invalid/roles", "https://ha.invalid/roles", """["microkernel-viewer"]""")]
    public async Task GroupsClaim_WithDots_IsNestedOrOneName(string option, string claim, string value)
    {
        _options = _options with { GroupsClaim = option };
        _provider.Claims[claim] = JsonNode.Parse(value);

        Assert.Equal("viewer", (await SignInAsync()).Role);
    }

    [Fact]
    public async Task Groups_TooManyToBeSent_AreNamedAsTheCause()
    {
        _provider.Claims.Remove("groups");
        _provider.Claims["_claim_names"] = new JsonObject { ["groups"] = "src1" };

        Assert.Contains("has not sent the groups", (await RefusalAsync()).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("false")]
    [InlineData("\"false\"")]
    public async Task MailAddress_GivesARole_UnlessItIsNotVerified(string no)
    {
        _options = _options with { GroupsClaim = "email", Groups = new RoleGroups(["admin=anna@example.org"]) };
        _provider.Claims["email"] = "anna@example.org";
        _provider.Claims["email_verified"] = true;
        Assert.Equal("admin", (await SignInAsync()).Role);

        _provider.Claims["email_verified"] = JsonNode.Parse(no);
        Assert.Equal(StatusCode.PermissionDenied, (await RefusalAsync()).Code);
    }

    [Fact]
    public async Task UserInfo_Signed_IsReadIfItIsForThisClient()
    {
        _provider.Claims.Remove("groups");
        var info =
            new JsonObject { ["iss"] = Issuer, ["aud"] = "ha", ["sub"] = "17", ["groups"] = "microkernel-admin" };
        _provider.Answers["/user"] = (HttpStatusCode.OK, _provider.Signed(info));
        Assert.Equal("admin", (await SignInAsync()).Role);

        info["aud"] = "wiki";
        _provider.Answers["/user"] = (HttpStatusCode.OK, _provider.Signed(info));
        Assert.Equal(StatusCode.Unauthenticated, (await RefusalAsync()).Code);
    }

    [Fact]
    public async Task Refusal_WithADescription_IsLoggedInOneLineWithoutWhatWasSent()
    {
        _provider.Answers["/token"] =
            (HttpStatusCode.Unauthorized, """{"error":"invalid_client","error_description":"expired\nfor code"}""");

        var refusal = await RefusalAsync();

        Assert.EndsWith("(invalid_client): expired for ***", refusal.Reason, StringComparison.Ordinal);
        Assert.EndsWith("(invalid_client)", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Name_OnlyInTheUserInfo_IsUsed_AndTheRoleStaysThatOfTheToken()
    {
        _provider.Claims.Remove("preferred_username");
        _provider.Claims["groups"] = "microkernel-viewer";
        _provider.UserInfo["preferred_username"] = "berta";
        _provider.UserInfo["groups"] = "microkernel-admin";

        Assert.Equal(new Person("berta", "viewer", "17"), await SignInAsync());
    }

    [Fact]
    public async Task Name_WhileTheUserInfoFails_IsTheSubject()
    {
        _provider.Claims.Remove("preferred_username");
        _provider.Discovery["userinfo_endpoint"] = Issuer + "/gone";

        Assert.Equal("17", (await SignInAsync()).Name);
    }

    [Fact]
    public async Task Roles_AsKeysOfAnObject_CountUnlessDenied()
    {
        _provider.Claims["groups"] = JsonNode.Parse("""{"microkernel-operator":{"1":"a"},"microkernel-admin":false}""");

        Assert.Equal("operator", (await SignInAsync()).Role);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("true")]
    public async Task Discovery_WithAWrongTypeInAnUnusedField_IsAccepted(string? value)
    {
        _provider.Discovery["claims_parameter_supported"] = value;

        Assert.Equal("anna", (await SignInAsync()).Name);
    }

    [Fact]
    public async Task IdToken_Expired_IsLoggedWithBothTimes()
    {
        _provider.Claims["exp"] = 1_799_996_400;

        Assert.EndsWith(
            "it expired at 2027-01-15 07:00:00Z, and the clock of this host says 2027-01-15 08:00:00Z",
            (await RefusalAsync()).Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(HttpStatusCode.ServiceUnavailable, StatusCode.Unavailable)]
    [InlineData(HttpStatusCode.Unauthorized, StatusCode.ResourceExhausted)]
    public async Task Provider_FailsAgainAndAgain_PasswordsAreStillChecked(HttpStatusCode answer, StatusCode last)
    {
        _provider.Answers["/token"] = (answer, "{}");
        using var service = new AuthenticationGrpcService(
            new PasswordProcess(_options.Groups, _time), Client, TimeSpan.FromHours(1), _time, NullLogger.Instance);
        var codes = new List<StatusCode>();
        while (codes.Count <= AttemptLimit.PerAddress)
        {
            codes.Add((await Assert.ThrowsAsync<RpcException>(() => service.FinishOpenId(new(), null!))).StatusCode);
        }

        var withoutPassword = service.CheckPassword(new() { Name = "anna" }, null!);
        _time.Advance(TimeSpan.FromMinutes(1));

        Assert.Equal(last, codes[^1]);
        Assert.Equal(
            StatusCode.Unauthenticated, (await Assert.ThrowsAsync<RpcException>(() => withoutPassword)).StatusCode);
    }

    private Task<RefusalException> RefusalAsync() => Assert.ThrowsAsync<RefusalException>(SignInAsync);

    private async Task<Person> SignInAsync()
    {
        var begun = await Client.BeginAsync(Back);
        _provider.Nonce = QueryHelpers.ParseQuery(new Uri(begun.Url).Query)["nonce"].ToString();
        return await Client.FinishAsync("code", begun.Verifier, Back);
    }

    private sealed class Provider : HttpMessageHandler
    {
        private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);

        public JsonObject Discovery { get; } = new()
        {
            ["issuer"] = Issuer,
            ["authorization_endpoint"] = Issuer + "/authorize",
            ["token_endpoint"] = Issuer + "/token",
            ["jwks_uri"] = Issuer + "/keys",
            ["userinfo_endpoint"] = Issuer + "/user",
        };

        public JsonObject Claims { get; } = new()
        {
            ["iss"] = Issuer,
            ["aud"] = "ha",
            ["sub"] = "17",
            ["iat"] = 1_800_000_000,
            ["exp"] = 1_800_003_600,
            ["preferred_username"] = "anna",
            ["groups"] = new JsonArray("microkernel-admin"),
        };

        public JsonObject UserInfo { get; } = new() { ["sub"] = "17" };

        public string Nonce { get; set; } = "";

        public string Algorithm { get; set; } = "ES256";

        public Func<byte[], byte[]>? Sign { get; set; }

        public bool IsDown { get; set; }

        public Dictionary<string, (HttpStatusCode Code, string Text)> Answers { get; } = [];

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            if (IsDown)
            {
                throw new HttpRequestException("Connection refused");
            }

            var path = request.RequestUri!.AbsolutePath.Replace("/realms/office", "", StringComparison.Ordinal);
            if (Answers.TryGetValue(path, out var given))
            {
                return Task.FromResult(new HttpResponseMessage(given.Code) { Content = new StringContent(given.Text) });
            }

            var answer = path switch
            {
                "/.well-known/openid-configuration" => Discovery,
                "/token" => new JsonObject { ["id_token"] = Token(), ["access_token"] = "access" },
                "/keys" => new JsonObject { ["keys"] = new JsonArray(Key()) },
                "/user" => UserInfo,
                _ => null,
            };
            return Task.FromResult(answer is null
                ? new HttpResponseMessage(HttpStatusCode.NotFound)
                : new HttpResponseMessage { Content = new StringContent(answer.ToJsonString()) });
        }

        protected override void Dispose(bool disposing)
        {
            _key.Dispose();
            base.Dispose(disposing);
        }

        private static string Encode(JsonNode json) =>
            Base64Url.EncodeToString(Encoding.UTF8.GetBytes(json.ToJsonString()));

        private JsonObject Key()
        {
            var point = _key.ExportParameters(includePrivateParameters: false).Q;
            return new JsonObject
            {
                ["kty"] = "EC",
                ["crv"] = "P-256",
                ["x"] = Base64Url.EncodeToString(point.X),
                ["y"] = Base64Url.EncodeToString(point.Y),
            };
        }

        private string Token()
        {
            var claims = Claims.DeepClone().AsObject();
            claims["nonce"] ??= Nonce;
            if (claims["exp"] is null)
            {
                claims.Remove("exp");
            }

            return Signed(claims);
        }

        public string Signed(JsonObject claims)
        {
            var text = $"{Encode(new JsonObject { ["alg"] = Algorithm })}.{Encode(claims)}";
            var bytes = Encoding.ASCII.GetBytes(text);
            return $"{text}.{Base64Url.EncodeToString(Sign?.Invoke(bytes) ?? _key.SignData(bytes, HashAlgorithmName.SHA256))}";
        }
    }
}
