using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.Cli.Output;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Changes;

/// <summary><c>mkctl unban</c>: takes back what <c>mkctl ban</c> did.</summary>
internal sealed class UnbanCommand : ClusterCommand
{
    private readonly Argument<string> _resource = new("RESOURCE") { Description = "Resource or group." };

    private readonly Argument<string?> _node = new("NODE")
    {
        Description = "Only from this node. Default: from all.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "Show which bans would be removed, without changing anything.",
    };

    private readonly RoleOption _role = new();

    /// <summary>Creates the command.</summary>
    public UnbanCommand(CommandEnvironment environment)
        : base("unban", "Let a resource or group run again on nodes that it was banned from.", environment)
    {
        Add(_resource);
        Add(_node);
        _role.AddTo(this);
        AddForce();
        Add(_dryRun);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl unban web", "Removes every ban of web."),
        ("mkctl unban web vapp2", "Removes the ban from vapp2 alone."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var (resource, node) = (session.Value(_resource), session.OptionalValue(_node));
        var forbidding = (await DeclaredObjects.ListAsync(session, Kinds.Get(V1.Object.SpecOneofCase.Location).Name,
            cancellation))
            .Where(o => Bans.Forbids(o, resource, node)).ToList();
        var role = _role.Read(session);
        var bans = forbidding.Where(o => Bans.IsBan(o)
            && (role is null || (role == Role.Promoted) == (o.Location.Role == Role.Promoted))).ToList();
        if (bans.Count == 0)
        {
            throw new CommandFailure(
                ExitCodes.NotFound, $"{resource} is not banned{(node is null ? string.Empty : $" from {node}")}.",
                forbidding.Count == 0
                    ? $"'mkctl why {resource}' shows what decides where it runs."
                    : $"A constraint keeps it off: mkctl delete location {string.Join(' ', forbidding.Select(o => o.Name()))}");
        }

        var request = new DeleteRequest { DryRun = session.Value(_dryRun), Force = session.IsForced };
        request.Objects.Add(bans.Select(o => o.Reference()));
        var answer = await session.CallAsync(
            $"Removing the bans of {resource}",
            (invoker, options) => new ObjectService.ObjectServiceClient(invoker).DeleteAsync(request, options),
            cancellation);
        var nodes = bans.Select(o => o.Location.Node).Distinct().ToList();
        var may = bans.TrueForAll(o => o.Location.Role == Role.Promoted) ? "may be promoted" : "may run";
        session.Print(answer, bans.Select(o => o.Title()), () => session.Out.WriteLine(
            $"{resource} {may} on {string.Join(", ", nodes)} again{(request.DryRun ? " (dry run)" : string.Empty)}."));
        WarningLines.Warn(session, forbidding.Except(bans).Where(o => nodes.Contains(o.Location.Node)).Select(o =>
            $"{o.Title()} still keeps {(o.Location.Role == Role.Promoted ? "its promoted role" : "it")} off {o.Location.Node}"));
        return ExitCodes.Ok;
    }
}
