using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Goals;
using Microkernel.Model;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Changes;

/// <summary><c>mkctl set</c>: changes parameters of an agent, or any field of an object.</summary>
internal sealed class SetCommand : ChangeCommand
{
    private readonly Argument<string> _name = new("OBJECT") { Description = DeclaredObjects.Description };

    private readonly Assignments _assignments = new(
        "Agent parameters, or other fields by their path, such as spec.stickiness=200. KEY= removes a value.",
        isRequired: false);

    private readonly OperationOptions _operations = new();

    private readonly WaitOption _wait = new();

    /// <summary>Creates the command.</summary>
    public SetCommand(CommandEnvironment environment)
        : base("set", "Change parameters of a resource, or single fields of any object.", environment)
    {
        Add(_name);
        _assignments.AddTo(this);
        _operations.AddTo(this);
        _wait.AddTo(this);
        AddAgentCheck();
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl set web configfile=/etc/apache2/web.conf", "A parameter of the agent of web."),
        ("mkctl set web spec.stickiness=200 --monitor 10s", "A field of its manifest, and how often it is checked."),
        ("mkctl set shop spec.members=ip,disk,web", "The members of a group, in order."),
        ("mkctl set vapp1 attributes.rack=b12", "An attribute of a node, for location rules."),
        ("mkctl set cluster stickiness=100", "A cluster-wide setting; see 'mkctl explain cluster'."),
    ];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var assignments = _assignments.Read(session);
        if (assignments.Count == 0 && !_operations.IsGiven(session))
        {
            throw Failures.CommandFailure.Usage("KEY=VALUE", null, "missing: what to set, such as target=10.0.0.5");
        }

        var item = await DeclaredObjects.FindAsync(session, session.Value(_name), cancellation);
        var known = FieldChanges.ParametersOf(item)?.Keys.ToHashSet() ?? [];
        var agent = item.Resource?.Agent;
        var volumes = VolumesOf(item);
        foreach (var (key, value) in assignments)
        {
            FieldChanges.Set(item, key, value);
            if (agent == Defaults.GuestAgent && !assignments.Any(one => one.Key == Defaults.NextStartPrefix + key))
            {
                // It would override the new value.
                item.Resource?.Parameters.Remove(Defaults.NextStartPrefix + key);
            }
        }

        if (item.Resource is { } resource && resource.Agent != agent)
        {
            resource.Agent = await Agents.FullNameAsync(session, resource.Agent, cancellation);
        }

        if (ChecksParameters(session))
        {
            await ParameterCheck.RunAsync(
                session, item, assignments.Where(one => !known.Contains(one.Key)), cancellation);
        }

        _operations.ApplyTo(session, item);
        return [item, .. VolumesOf(item).Except(volumes).SelectMany(one => GuestObjects.Uses(item.Name(), one))];
    }

    /// <inheritdoc/>
    protected override Task<GoalTracker?> PursueAsync(
        CommandSession session, IReadOnlyList<V1.Object> changed, CancellationToken cancellation) =>
        Task.FromResult(_wait.IsGiven(session)
            ? new GoalTracker(session, $"Changing {changed[0].Name()}", Goal.OfApplied(changed)) { Waits = true }
            : null);

    private static string[] VolumesOf(V1.Object item) =>
        item.Resource?.Agent == Defaults.GuestAgent ? GuestVolumes.Of(item) : [];
}
