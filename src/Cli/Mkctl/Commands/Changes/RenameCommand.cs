using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Changes;

/// <summary><c>mkctl rename</c>: gives a resource or group another name while it runs.</summary>
internal sealed class RenameCommand : ClusterCommand
{
    private readonly Argument<string> _name = new("RESOURCE") { Description = "Resource or group." };
    private readonly Argument<string> _newName = new("NEW-NAME") { Description = "Its new name." };

    private readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "Show which objects would change, without changing them.",
    };

    /// <summary>Creates the command.</summary>
    public RenameCommand(CommandEnvironment environment)
        : base("rename", "Rename a resource or group and update its constraints, without stopping it.", environment)
    {
        Add(_name);
        Add(_newName);
        Add(_dryRun);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl rename web shop", "Its agent still knows it as web, so nothing is restarted."),
        ("mkctl rename web shop --dry-run", "Lists the objects that refer to it."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var request = new RenameRequest
        {
            Name = session.Value(_name),
            NewName = session.Value(_newName),
            DryRun = session.Value(_dryRun),
        };
        var answer = await session.CallAsync(
            $"Renaming {request.Name}",
            (invoker, options) => new ObjectService.ObjectServiceClient(invoker).RenameAsync(request, options),
            cancellation);
        var suffix = request.DryRun ? " (dry run)" : string.Empty;
        session.Print(answer, [$"{answer.Object.Kind}/{answer.Object.Name}"], () =>
        {
            session.Out.WriteLine($"{answer.Object.Kind}/{request.Name} renamed to {request.NewName}{suffix}");
            foreach (var reference in answer.References)
            {
                session.Out.WriteLine($"{reference.Kind}/{reference.Name} configured{suffix}");
            }

            session.Out.WriteLine("Nothing is restarted." + (answer.InstanceName.Length > 0
                ? $" Its agent still knows it as {answer.InstanceName} (spec.instanceName)."
                : string.Empty));
        });
        return ExitCodes.Ok;
    }
}
