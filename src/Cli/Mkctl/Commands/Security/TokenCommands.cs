using System.CommandLine;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Security;

/// <summary><c>mkctl token create</c>: makes a token.</summary>
internal sealed class TokenCreateCommand : ClusterCommand
{
    private readonly Option<string> _role = new("--role")
    {
        Description =
            "Role of the token: node (lets one host join), boot (lets declared hosts join at each boot), viewer, "
            + "resource-restarter, resource-operator, operator or admin. Default: node.",
        HelpName = "ROLE",
        DefaultValueFactory = _ => "node",
    };

    private readonly Option<string?> _name = new("--name")
    {
        Description = "Name of the holder, which appears in the audit trail.",
        HelpName = "NAME",
    };

    private readonly Option<string?> _selector = SelectorOption.Create();

    private readonly Option<TimeSpan?> _lifetime = OptionValues.Duration(
        "--lifetime", "How long the token is valid, at most 30 days. Default: 1h. Boot tokens default to 10 years.");

    /// <summary>Creates the command.</summary>
    public TokenCreateCommand(CommandEnvironment environment)
        : base("create", "Create a token; it is shown once.", environment)
    {
        Add(_role);
        Add(_name);
        Add(_selector);
        Add(_lifetime);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl token create", "For 'mkctl join TOKEN' on a new node, once, within an hour."),
        ("mkctl token create --role boot >boot-token", "For the image of diskless hosts: see boot-token-file."),
        ("mkctl token create --role viewer --name grafana --lifetime 8h", "For API calls; put it into MKCTL_TOKEN."),
        ("mkctl token create --role resource-operator -l team=shop",
            "May restart, disable and enable resources with that label."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var request = new CreateTokenRequest
        {
            Role = session.Value(_role),
            Name = session.Value(_name) ?? string.Empty,
            Selector = session.Value(_selector) ?? string.Empty,
            Lifetime = session.Value(_lifetime) is { } lifetime ? Duration.FromTimeSpan(lifetime) : null,
        };
        var answer = await session.CallAsync(
            "Making a token",
            (invoker, options) => new IdentityService.IdentityServiceClient(invoker).CreateTokenAsync(request, options),
            cancellation);
        session.Print(answer, [answer.Token], () => session.Out.WriteLine(answer.Token));
        if (session.IsForPeople)
        {
            var end = session.Terminal.ToLocal(answer.NotAfter);
            session.Remark(request.Role switch
            {
                "node" => $"On the new node, until {end:yyyy-MM-dd HH:mm}: mkctl join TOKEN",
                "boot" =>
                    $"Valid until {end:yyyy-MM-dd}. Save it in the file that the setting boot-token-file names. "
                    + "Keep it secret, because it lets any host with a declared address join.",
                _ => $"Valid until {end:yyyy-MM-dd HH:mm}. Use it as MKCTL_TOKEN.",
            });
        }

        return ExitCodes.Ok;
    }
}

/// <summary><c>mkctl token list</c>: the tokens that are good.</summary>
internal sealed class TokenListCommand(CommandEnvironment environment)
    : WatchableCommand("list", "Show the valid tokens, without their secrets.", environment)
{
    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
        [("mkctl token list", "Shows who can still join or call the API with a token.")];

    /// <inheritdoc/>
    protected override async Task<int> ShowAsync(CommandSession session, CancellationToken cancellation)
    {
        var answer = await session.ReadAsync(
            "Asking for the tokens",
            (invoker, options) =>
                new IdentityService.IdentityServiceClient(invoker).ListTokensAsync(new ListTokensRequest(), options),
            cancellation);
        session.Print(answer, answer.Tokens.Select(token => token.Id), () =>
        {
            var table = new TextTable("TOKEN", "ROLE", "NAME", "UNTIL", "MADE BY");
            foreach (var token in answer.Tokens)
            {
                table.Add(
                    token.Id, SelectorOption.Show(token.Role, token.Selector), token.Name,
                    $"{session.Terminal.ToLocal(token.NotAfter):yyyy-MM-dd HH:mm}", token.CreatedBy);
            }

            table.Write(session.Out, session.Style, session.TableWidth);
        });
        return ExitCodes.Ok;
    }
}

/// <summary><c>mkctl token delete</c>: makes a token useless.</summary>
internal sealed class TokenDeleteCommand : ClusterCommand
{
    private readonly Argument<string> _id = new("TOKEN") { Description = "ID of the token, from 'mkctl token list'." };

    /// <summary>Creates the command.</summary>
    public TokenDeleteCommand(CommandEnvironment environment)
        : base("delete", "Revoke a token.", environment)
    {
        Add(_id);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
        [("mkctl token delete 0f1e2d3c4b5a6978", "Revokes a token that has leaked.")];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var id = session.Value(_id);
        var answer = await session.CallAsync(
            "Deleting the token",
            (invoker, options) => new IdentityService.IdentityServiceClient(invoker).DeleteTokenAsync(
                new DeleteTokenRequest { Id = id }, options),
            cancellation);
        session.Print(answer, [id], () => session.Out.WriteLine($"Token {id} is revoked."));
        return ExitCodes.Ok;
    }
}
