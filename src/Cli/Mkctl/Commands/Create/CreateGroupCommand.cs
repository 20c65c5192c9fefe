using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Create;

/// <summary><c>mkctl create group</c>: resources that run on one node together.</summary>
internal sealed class CreateGroupCommand : CreateCommand
{
    private readonly Argument<string> _name = new("NAME") { Description = "Its name." };

    private readonly Argument<string[]> _members = new("RESOURCE")
    {
        Description = "Its members, in the order in which they start.",
        Arity = ArgumentArity.OneOrMore,
    };

    /// <summary>Creates the command.</summary>
    public CreateGroupCommand(CommandEnvironment environment)
        : base("group", "Keep resources on the same node, and start them in order.", environment)
    {
        Add(_name);
        Add(_members);
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
        [("mkctl create group shop ip disk web", "web starts last and stops first.")];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        NewNames.Require(
            await DeclaredObjects.ListAsync(session, null, cancellation), V1.Object.SpecOneofCase.Group, name);
        return
        [
            new V1.Object { Metadata = Named(name), Group = new GroupSpec { Members = { session.Value(_members) } } },
        ];
    }
}
