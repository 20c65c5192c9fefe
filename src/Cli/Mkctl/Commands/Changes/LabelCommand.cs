using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Changes;

/// <summary><c>mkctl label</c>: sets and removes labels.</summary>
internal sealed class LabelCommand : ChangeCommand
{
    private readonly Argument<string> _name = new("OBJECT") { Description = DeclaredObjects.Description };
    private readonly Assignments _labels = new("Labels to set; KEY- removes one.", isRequired: true);

    /// <summary>Creates the command.</summary>
    public LabelCommand(CommandEnvironment environment)
        : base("label", "Set or remove labels, for use with 'mkctl get --selector'.", environment)
    {
        Add(_name);
        _labels.AddTo(this);
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl label web tier=web owner=shop", "Then: mkctl get resources -l tier=web"),
        ("mkctl label node/vapp1 rack-", "Removes the label rack of a node."),
    ];

    /// <inheritdoc/>
    protected override string Verb => "labeled";

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var labels = _labels.Read(session);
        var objects = await DeclaredObjects.FindAsync(session, [session.Value(_name)], cancellation);
        var metadata = objects[0].Metadata ??= new ObjectMeta();
        foreach (var (key, value) in labels)
        {
            if (value is null)
            {
                metadata.Labels.Remove(key);
            }
            else
            {
                metadata.Labels[key] = value;
            }
        }

        return objects;
    }
}
