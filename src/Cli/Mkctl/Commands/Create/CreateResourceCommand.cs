using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows;
using SpecCase = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Cli.Commands.Create;

/// <summary><c>mkctl create resource</c>: something to keep running.</summary>
internal sealed class CreateResourceCommand : CreateCommand
{
    private readonly Argument<string> _name = new("NAME") { Description = "Its name." };
    private readonly Argument<string> _agent =
        new("AGENT") { Description = "Its agent, from 'mkctl agent list'; the last part is enough." };
    private readonly Assignments _parameters = new(
        "Parameters, as 'mkctl agent show AGENT' lists them, or fields by their path, such as spec.stickiness=200.",
        isRequired: false);
    private readonly SecretOption _secrets = new();
    private readonly OperationOptions _operations = new();
    private readonly CloneOptions _cloning = new();

    private readonly Option<string?> _group = new("--group")
    {
        Description = "Append it to this group, which is created if necessary.",
        HelpName = "GROUP",
    };

    private readonly Option<string[]> _files = new("--needs-file")
    {
        Description = "A File that must be in place before it starts. One whose path is a parameter need not be named.",
        HelpName = "FILE",
    };

    private readonly Option<bool> _clone = new("--clone") { Description = "Run an instance on every node." };
    private readonly Option<bool> _disabled =
        new("--disabled") { Description = "Do not start it before 'mkctl enable'." };

    /// <summary>Creates the command.</summary>
    public CreateResourceCommand(CommandEnvironment environment)
        : base("resource", "Declare a resource; the cluster starts it.", environment)
    {
        Add(_name);
        Add(_agent);
        _parameters.AddTo(this);
        _secrets.AddTo(this);
        Add(_group);
        Add(_files);
        Add(_clone);
        _cloning.AddTo(this);
        _operations.AddTo(this);
        Add(_disabled);
        AddAgentCheck();
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create resource ip ocf:heartbeat:IPaddr2 ip=10.0.0.5 --group shop", "An address, first in a new group."),
        ("mkctl create resource web systemd:apache2 --group shop --monitor 10s", "A web server that follows it."),
        ("mkctl create resource app systemd:shop --check http://127.0.0.1:8000/", "It is down while that fails."),
        ("mkctl create resource db lsb:postgresql --limit start=2m --wait", "Ends when it runs."),
        ("mkctl create resource cache ocf:heartbeat:redis --promotable --notify", "A primary and its replicas."),
    ];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        var all = await DeclaredObjects.ListAsync(session, null, cancellation);
        NewNames.Require(all, SpecCase.Resource, name);
        var created = new V1.Object
        {
            Metadata = Named(name),
            Resource =
                new ResourceSpec { Agent = await Agents.FullNameAsync(session, session.Value(_agent), cancellation) },
        };
        foreach (var (key, value) in _parameters.Read(session))
        {
            if (FieldChanges.IsPath(key))
            {
                FieldChanges.Set(created, key, value);
            }
            else
            {
                created.Resource.Parameters[key] = value ?? string.Empty;
            }
        }

        if (ChecksParameters(session))
        {
            await ParameterCheck.RunAsync(session, created, _parameters.Read(session), cancellation);
        }

        var secret = _secrets.Read(session, name, created.Resource.SecretParameters);
        created.Resource.Files.Add(session.Value(_files) ?? []);
        _operations.ApplyTo(session, created);
        created.Resource.Clone_ = _cloning.Read(session) ?? (session.Value(_clone) ? new CloneSpec() : null);
        if (session.Value(_disabled))
        {
            created.Resource.TargetRole = TargetRole.Stopped;
        }

        var group = session.Value(_group) is { } wanted ? Join(all, wanted, name) : null;
        return [.. new[] { secret, created, group }.OfType<V1.Object>()];
    }

    /// <inheritdoc/>
    protected override Task<GoalTracker?> PursueAsync(
        CommandSession session, IReadOnlyList<V1.Object> changed, CancellationToken cancellation)
    {
        // It is never refused: the constraints that let it run can only be declared after it.
        var name = session.Value(_name);
        var goal = Goal.Of(ResourceTarget.Started, [name]);
        return Task.FromResult(session.Value(_disabled)
            ? null
            : new GoalTracker(session, $"Starting {name}", goal, $"mkctl disable {name}") { Waits = Waits(session) });
    }

    private static V1.Object Join(IReadOnlyList<V1.Object> all, string group, string member)
    {
        if (all.FirstOrDefault(o => o.SpecCase == SpecCase.Group && o.Name() == group) is { } there)
        {
            there.Group.Members.Add(member);
            return there;
        }

        NewNames.Require(all, SpecCase.Group, group);
        return group != member
            ? new V1.Object { Metadata = Named(group), Group = new GroupSpec { Members = { member } } }
            : throw CommandFailure.Usage("--group", group, "another name than the resource's");
    }
}
