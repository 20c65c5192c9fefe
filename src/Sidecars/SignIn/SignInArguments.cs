using System.CommandLine;
using System.CommandLine.Parsing;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Model;
using Microkernel.SignIn.OpenId;
using Microkernel.SignIn.Passwords;
using Microsoft.Extensions.Logging;

namespace Microkernel.SignIn;

/// <summary>The sidecar's command line, and the service that it describes.</summary>
internal sealed class SignInArguments
{
    private readonly Option<string[]> _groups = Groups("--group", "Members of this group of the host have this role.");
    private readonly Option<bool> _noPasswords =
        new("--no-passwords") { Description = "Disables signing in with the host's accounts." };

    private static readonly DurationRange Lifetimes =
        new(TimeSpan.FromMinutes(1), TimeSpan.FromDays(30), Default: TimeSpan.FromHours(8));

    private readonly Option<TimeSpan> _lifetime = new("--session-lifetime")
    {
        Description = "How long a session lasts, 1m to 720h.",
        HelpName = "DURATION",
        DefaultValueFactory = _ => Lifetimes.Default,
        CustomParser = result => Lifetimes.Parse("--session-lifetime", result.Tokens[0].Value, result.AddError),
    };

    private readonly Option<string> _issuer = Text(
        "--oidc-issuer", "URL", "Issuer of the OpenID provider; none by default.");
    private readonly Option<string> _client = Text("--oidc-client-id", "ID",
        "Client ID of the console at the provider.");
    private readonly Option<string> _secret = Text(
        "--oidc-secret-file", "FILE", "File with the client's secret; none for a public client.");
    private readonly Option<string> _label = Text(
        "--oidc-label", "TEXT", "What the sign-in page calls the provider; by default its host.");
    private readonly Option<string> _scopes = Text(
        "--oidc-scopes", "SCOPES",
        "Scopes besides openid, separated by commas; by default profile, email, and groups where the provider lists it.");

    private readonly Option<string> _nameClaim = Text(
        "--oidc-name-claim", "CLAIM", "Claim with the user's name; without it, email or sub.", "preferred_username");

    private readonly Option<string> _groupsClaim = Text(
        "--oidc-groups-claim", "CLAIM", "Claim with the user's groups.", "groups");
    private readonly Option<string[]> _providerGroups = Groups(
        "--oidc-group", "Members of this group of the provider have this role.");

    public SignInArguments() => _issuer.Validators.Add(CheckProvider);

    public IEnumerable<Option> All =>
        [
            _groups, _noPasswords, _lifetime, _issuer, _client, _secret, _label, _scopes, _nameClaim, _groupsClaim,
            _providerGroups,
        ];

    public AuthenticationGrpcService CreateService(DriverSetup setup)
    {
        var passwords = setup.Value(_noPasswords)
            ? null
            : new PasswordProcess(new RoleGroups(setup.Value(_groups)), setup.Time);
        var provider = setup.Value(_issuer).Length == 0
            ? null
            : new OpenIdOptions(setup.Value(_issuer), setup.Value(_client))
            {
                SecretFile = setup.Value(_secret),
                Label = setup.Value(_label),
                Scopes = setup.Value(_scopes)
                    .Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries),
                NameClaim = setup.Value(_nameClaim),
                GroupsClaim = setup.Value(_groupsClaim),
                Groups = new RoleGroups(setup.Value(_providerGroups)),
            };
        setup.State.Publish(new Health { State = Health.Types.State.Healthy });
        return new AuthenticationGrpcService(
            passwords,
            provider is null
                ? null
                : new OpenIdClient(provider, new SocketsHttpHandler { MaxAutomaticRedirections = 3 }, setup.Time),
            setup.Value(_lifetime), setup.Time, setup.Loggers.CreateLogger<AuthenticationGrpcService>());
    }

    private void CheckProvider(OptionResult result)
    {
        if (result.Tokens is not [{ Value: var issuer }])
        {
            return;
        }

        if (!OpenIdProvider.IsSecure(issuer))
        {
            result.AddError($"--oidc-issuer: '{issuer}': expected an https URL, or http on loopback");
        }
        else if (string.IsNullOrEmpty(result.GetValue(_client)))
        {
            result.AddError("--oidc-issuer needs --oidc-client-id");
        }
        else if (result.GetValue(_secret) is { Length: > 0 } file && !File.Exists(file))
        {
            result.AddError($"--oidc-secret-file: '{file}': expected a file with the client's secret");
        }
    }

    private static Option<string> Text(string name, string helpName, string description, string byDefault = "") =>
        new(name) { Description = description, HelpName = helpName, DefaultValueFactory = _ => byDefault };

    private static Option<string[]> Groups(string name, string description)
    {
        var option = new Option<string[]>(name)
        {
            Description = $"{description} May be given several times, and replaces all default groups.",
            HelpName = "ROLE=GROUP",
            DefaultValueFactory = _ => [.. RoleGroups.Defaults],
        };
        option.Validators.Add(result =>
        {
            foreach (var token in result.Tokens.Where(token => !RoleGroups.IsRule(token.Value)))
            {
                result.AddError(
                    $"{name}: '{token.Value}': expected admin, operator or viewer, '=' and a group, such as "
                    + "admin=wheel");
            }
        });
        return option;
    }
}
