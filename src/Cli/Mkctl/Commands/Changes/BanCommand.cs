using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Changes;

/// <summary><c>mkctl ban</c>: keeps a resource or group off nodes.</summary>
internal sealed class BanCommand : ChangeCommand
{
    private readonly Argument<string> _resource = new("RESOURCE") { Description = "Resource or group." };

    private readonly Argument<string[]> _nodes = new("NODE")
    {
        Description = "Nodes to keep it off. Default: where it runs now, or with --role where it is promoted.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly RoleOption _role = new();
    private readonly GoalOptions _goal = new();

    /// <summary>Creates the command.</summary>
    public BanCommand(CommandEnvironment environment)
        : base(
            "ban", "Keep a resource or group off a node until 'mkctl unban'; it moves away if it runs there.",
            environment)
    {
        Add(_resource);
        Add(_nodes);
        _role.AddTo(this);
        _goal.AddTo(this);
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl ban web vapp2", "web runs anywhere but on vapp2."),
        ("mkctl ban web", "web leaves the node that it runs on, and does not come back."),
        ("mkctl ban db vapp2 --role promoted", "db may run on vapp2, but is never promoted there."),
    ];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var all = await DeclaredObjects.ListAsync(session, null, cancellation);
        var resource = DeclaredObjects.Resource(all, session.Value(_resource)).Name();
        var role = _role.ReadFor(session, all, resource);
        var nodes = session.OptionalValue(_nodes) ?? [];
        if (nodes.Length == 0)
        {
            var found = (await session.ReadStatusAsync($"Asking where {resource} runs", cancellation)).Of([resource]);
            nodes = [.. found.SelectMany(one => role == Role.Promoted ? one.PlacesOf() : one.Nodes)];
        }

        return nodes.Length > 0
            ? [.. nodes.Distinct().Select(node => Bans.Create(resource, node, role))]
            : throw new CommandFailure(
                ExitCodes.Refused,
                $"{resource} {(role == Role.Promoted ? "is promoted" : "runs")} nowhere now; nothing was changed.",
                "Name the node to keep it off.");
    }

    /// <inheritdoc/>
    protected override async Task<GoalTracker?> PursueAsync(
        CommandSession session, IReadOnlyList<V1.Object> changed, CancellationToken cancellation)
    {
        var first = changed[0].Location;
        var nodes = changed.Select(ban => ban.Location.Node).ToList();
        var target = first.Role == Role.Promoted ? ResourceTarget.Demoted : ResourceTarget.Stopped;
        var tracker = _goal.Pursue(
            session, $"Taking {first.Resource} off {string.Join(", ", nodes)}",
            Goal.Of(target, [first.Resource], nodes),
            $"mkctl unban {first.Resource}{(changed.Count == 1 ? $" {first.Node}" : string.Empty)}");
        var all = await DeclaredObjects.ListAsync(session, null, cancellation);
        await tracker.CheckAsync(new GetPlanRequest { Objects = { changed } }, cancellation, LaterSteps.After(
            all, changed, enablesAll: false));
        return tracker;
    }
}
