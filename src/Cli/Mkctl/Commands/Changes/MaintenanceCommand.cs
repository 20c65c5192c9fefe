using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Migration;
using Microkernel.Model;
using Microkernel.V1;
using SpecCase = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Cli.Commands.Changes;

/// <summary><c>mkctl maintenance on|off</c>: of the cluster, of nodes, of resources and groups.</summary>
internal sealed class MaintenanceCommand : ChangeCommand
{
    private readonly Argument<string[]> _names = new("OBJECT")
    {
        Description = "Resources, groups and nodes. Default: the whole cluster.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly bool _on;

    private MaintenanceCommand(bool on, CommandEnvironment environment)
        : base(
            on ? "on" : "off",
            on ? "Begin maintenance, during which the cluster starts, stops, moves and fences nothing."
                : "End maintenance, so that the cluster manages the resources again.",
            environment)
    {
        _on = on;
        Add(_names);
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples => _on
        ?
        [
            ("mkctl maintenance on", "For the whole cluster, for example before work on the network."),
            ("mkctl maintenance on vapp1", "For the resources on vapp1."),
            ("mkctl maintenance on web", "For one resource or group."),
        ]
        :
        [
            ("mkctl maintenance off --dry-run", "Shows what the cluster would do when the maintenance ends."),
            ("mkctl maintenance off", "When the work is done."),
        ];

    /// <inheritdoc/>
    protected override string Verb => _on ? "in maintenance" : "out of maintenance";

    /// <summary>Creates <c>mkctl maintenance</c> with its two commands.</summary>
    public static Command Create(CommandEnvironment environment) =>
        new("maintenance", "Turn maintenance mode on or off.")
        {
            new MaintenanceCommand(on: true, environment),
            new MaintenanceCommand(on: false, environment),
        };

    /// <inheritdoc/>
    protected override Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var names = session.OptionalValue(_names) is { Length: > 0 } given ? given : ["cluster/cluster"];
        return SwitchedAsync(session, names, _on, cancellation);
    }

    /// <summary>Returns some objects as they are in or out of maintenance.</summary>
    internal static async Task<IReadOnlyList<V1.Object>> SwitchedAsync(
        CommandSession session, string[] names, bool on, CancellationToken cancellation)
    {
        var objects = await DeclaredObjects.FindAsync(session, names, cancellation);
        if (!on && objects.Any(item => item.Cluster is not null
            && MigrationMarks.StepOf(item) is > MigrationStep.None and < MigrationStep.TakenOver))
        {
            throw new CommandFailure(
                ExitCodes.Refused,
                "The cluster is in maintenance because Pacemaker may manage the same resources; nothing was changed.",
                "'mkctl migrate take-over' ends it.");
        }

        foreach (var item in objects)
        {
            Set(item, on);
        }

        return objects;
    }

    private static void Set(V1.Object item, bool on)
    {
        Holds.TakeOver(item, "maintenance");
        switch (item.SpecCase)
        {
            case SpecCase.Cluster:
                // It need not be declared yet, and then has no revision that shows a command.
                item.Metadata.Holds.Add(on && item.Metadata.Revision == 0 ? ["maintenance"] : []);
                item.Cluster.Maintenance = on;
                break;
            case SpecCase.Node:
                item.Node.Maintenance = on;
                break;
            case SpecCase.Resource:
                item.Resource.Maintenance = on;
                break;
            case SpecCase.Group:
                item.Group.Maintenance = on;
                break;
            default:
                throw CommandFailure.Usage("OBJECT", item.Title(), "a resource, a group, a node or the cluster");
        }
    }
}
