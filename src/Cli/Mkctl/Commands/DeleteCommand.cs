using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.Cli.Manifests;
using Microkernel.Cli.Output;
using Microkernel.Cli.Plans;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl delete</c>: forgets what is declared.</summary>
internal sealed class DeleteCommand : ClusterCommand
{
    private readonly Argument<string?> _kind = new("KIND")
    {
        Description = "Kind of the objects. Alternatively, write each object as KIND/NAME.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Argument<string[]> _names = new("NAME")
    {
        Description = "Names of the objects.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<string[]> _files = new("--file", "-f")
    {
        Description = "Delete the objects in these manifests, instead of KIND and NAME.",
        HelpName = "FILE|DIR|-",
    };

    private readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "Show which resources would stop, without changing anything.",
    };

    private readonly GoalOptions _goal = new();

    /// <summary>Creates the command.</summary>
    public DeleteCommand(CommandEnvironment environment)
        : base("delete",
            "Delete objects in one transaction. The cluster then stops any deleted resources.",
            environment)
    {
        Add(_kind);
        Add(_names);
        Add(_files);
        _goal.AddTo(this, mayRefuse: false);
        AddForce();
        Add(_dryRun);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl delete resource web", "Stops the resource web and deletes it."),
        ("mkctl delete location web-on-a web-on-b", "Deletes two objects of one kind at once."),
        ("mkctl delete -f web.yaml", "Deletes everything that the file declares."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var request = new DeleteRequest { DryRun = session.Value(_dryRun), Force = session.IsForced };
        request.Objects.Add(References(session));
        var resources = request.Objects.Where(o => o.Kind == "Resource").Select(o => o.Name).ToHashSet();
        var goal = Goal.Of(ResourceTarget.Stopped, resources);
        goal.TouchesAll = request.Objects.Count > resources.Count;
        var tracker = _goal.Pursue(session, "Stopping the deleted resources", goal);
        var answer = await session.CallAsync(
            $"Deleting {request.Objects.Count} objects",
            (invoker, options) => new ObjectService.ObjectServiceClient(invoker).DeleteAsync(request, options),
            cancellation);
        var names = request.Objects.Select(o => $"{o.Kind}/{o.Name}").ToList();
        var suffix = request.DryRun ? " deleted (dry run)" : " deleted";
        session.Print(answer, names, () => names.ForEach(name => session.Out.WriteLine(name + suffix)));
        WarningLines.Warn(session, answer.Warnings);
        if (request.DryRun && session.IsForPeople)
        {
            session.Out.WriteLine();
            PlanView.Show(session, await PlanView.AskAsync(
                session, new GetPlanRequest { Deleted = { request.Objects } }, cancellation));
        }
        else if (!request.DryRun)
        {
            await tracker.FinishAsync(answer.Revision, cancellation);
        }

        return ExitCodes.Ok;
    }

    private List<ObjectReference> References(CommandSession session)
    {
        var (kind, names) = (session.OptionalValue(_kind), session.OptionalValue(_names) ?? []);
        if (session.Value(_files) is { Length: > 0 } files)
        {
            return kind is null
                ? [.. ManifestFiles.Read(session, files).Select(m => m.Object.Reference())]
                : throw CommandFailure.Usage("KIND", kind, "nothing, as -f names the objects");
        }

        if (kind is not null && !kind.Contains('/') && names.Length == 0 && !KindArgument.TryParse(kind, out _))
        {
            throw CommandFailure.Usage("KIND", kind, $"a kind before the name, such as resource/{kind}");
        }

        var objects = kind is null ? [] : KindArgument.ParseObjects(kind, names);
        if (objects.Count == 0)
        {
            throw new CommandFailure(
                ExitCodes.Usage, kind is null ? "KIND and NAME, or -f, are missing." : "NAME is missing.",
                "mkctl delete --help");
        }

        return objects.ConvertAll(one => new ObjectReference { Kind = one.Kind.Name, Name = one.Name });
    }
}
