using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Model;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm delete</c>.</summary>
internal sealed class VmDeleteCommand : ClusterCommand
{
    private readonly Argument<string> _name = new("GUEST") { Description = "Name of the guest." };

    /// <summary>Creates the command.</summary>
    public VmDeleteCommand(CommandEnvironment environment)
        : base("delete", "Shut a guest down and delete it. The data of its volumes is kept.", environment)
    {
        Add(_name);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm delete web", "'mkctl volume destroy web-disk0' then frees the space."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        var made = await RecipeCalls.AnswerAsync(session, new() { DeletedGuest = name }, _ => _name.Name, cancellation);
        var volumes = made.Deleted.Where(one => one.Kind == "Resource" && one.Name != name).Select(one => one.Name);
        var answer = await StorageCalls.DeleteAsync(session, made.Deleted, cancellation);
        session.Print(answer, [$"Resource/{name}"], () => session.Out.WriteLine(
            $"{name} is deleted. The data of {string.Join(", ", volumes)} is kept; see 'mkctl volume list'."));
        return ExitCodes.Ok;
    }
}
