using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Create;

/// <summary><c>mkctl create location</c>: where a resource is to run.</summary>
internal sealed class CreateLocationCommand : CreateCommand
{
    private readonly Argument<string> _resource = new("RESOURCE") { Description = "Resource or group." };
    private readonly Argument<string> _node = new("NODE") { Description = "The node." };
    private readonly Option<string?> _score = ScoreOption.Create(
        "How much it prefers the node; below 0 it avoids it. Default: INFINITY, always there while that is possible.");

    private readonly RoleOption _role = new();

    /// <summary>Creates the command.</summary>
    public CreateLocationCommand(CommandEnvironment environment)
        : base("location", "Make a resource prefer or avoid a node.", environment)
    {
        Add(_resource);
        Add(_node);
        Add(_score);
        _role.AddTo(this);
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create location web vapp1 --score 100", "Prefers vapp1; runs elsewhere when it must."),
        ("mkctl create location web vapp2 --score=-100", "Avoids vapp2. To forbid it: mkctl ban web vapp2."),
        ("mkctl create location db vapp1 --role promoted --score 2000", "Prefers to promote db on vapp1."),
    ];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var (resource, node) = (session.Value(_resource), session.Value(_node));
        var all = await DeclaredObjects.ListAsync(session, null, cancellation);
        var role = _role.ReadFor(session, all, resource);
        var name = $"{resource}{(role == Role.Promoted ? "-promoted" : string.Empty)}-on-{node}";
        NewNames.Require(all, V1.Object.SpecOneofCase.Location, name);
        return
        [
            new V1.Object
            {
                Metadata = Named(name),
                Location = new LocationSpec
                {
                    Resource = resource,
                    Node = node,
                    Score = ScoreOption.Read(session, _score),
                    Role = role,
                },
            },
        ];
    }
}
