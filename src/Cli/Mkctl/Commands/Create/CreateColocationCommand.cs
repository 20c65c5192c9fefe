using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Create;

/// <summary><c>mkctl create colocation</c>: what is to run together, or apart.</summary>
internal sealed class CreateColocationCommand : CreateCommand
{
    private readonly Argument<string> _resource = new("RESOURCE") { Description = "Resource or group that follows." };
    private readonly Argument<string> _with = new("WITH") { Description = "Resource or group that it follows." };
    private readonly Option<string?> _score = ScoreOption.Create(
        "How much they belong together; below 0 they run apart. Default: INFINITY, never on different nodes.");

    private readonly ChoiceOption<Role> _role = RoleOf("--role", "RESOURCE");
    private readonly ChoiceOption<Role> _withRole = RoleOf("--with-role", "WITH");

    /// <summary>Creates the command.</summary>
    public CreateColocationCommand(CommandEnvironment environment)
        : base("colocation", "Keep two resources together or apart.", environment)
    {
        Add(_resource);
        Add(_with);
        Add(_score);
        _role.AddTo(this);
        _withRole.AddTo(this);
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create colocation web db", "web runs only where db runs."),
        ("mkctl create colocation web batch --score=-INFINITY", "web never runs where batch runs."),
        ("mkctl create colocation ip db --with-role promoted", "ip runs only where db is the primary."),
    ];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var (resource, with) = (session.Value(_resource), session.Value(_with));
        var name = $"{resource}-with-{with}";
        NewNames.Require(
            await DeclaredObjects.ListAsync(session, null, cancellation), V1.Object.SpecOneofCase.Colocation, name);
        return
        [
            new V1.Object
            {
                Metadata = Named(name),
                Colocation = new ColocationSpec
                {
                    Resource = resource,
                    With = with,
                    ResourceRole = _role.Read(session),
                    WithRole = _withRole.Read(session),
                    Score = ScoreOption.Read(session, _score),
                },
            },
        ];
    }

    private static ChoiceOption<Role> RoleOf(string option, string argument) => new(
        option, $"Only the instances of {argument} in this role count. Default: started, which means all.",
        Role.Started, Role.Promoted, Role.Unpromoted);
}
