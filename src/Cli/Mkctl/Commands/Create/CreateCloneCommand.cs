using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Create;

/// <summary><c>mkctl create clone</c>: several instances of a resource or group that there is.</summary>
internal sealed class CreateCloneCommand : CreateCommand
{
    private readonly Argument<string> _resource = new("RESOURCE") { Description = "Resource or group." };
    private readonly CloneOptions _clone = new();

    /// <summary>Creates the command.</summary>
    public CreateCloneCommand(CommandEnvironment environment)
        : base("clone", "Run several instances of a resource or group.", environment)
    {
        Add(_resource);
        _clone.AddTo(this);
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create clone dlm", "An instance on each node."),
        ("mkctl create clone db --max 2 --promotable", "Two instances, one of them promoted."),
        ("mkctl set db spec.clone=", "Back to one instance."),
    ];

    /// <inheritdoc/>
    protected override string Verb => "cloned";

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var objects = await DeclaredObjects.ResourcesAsync(session, [session.Value(_resource)], cancellation);
        var clone = _clone.Read(session) ?? new CloneSpec();
        if (objects[0].Resource is { } resource)
        {
            resource.Clone_ = clone;
        }
        else
        {
            objects[0].Group.Clone_ = clone;
        }

        return objects;
    }
}
