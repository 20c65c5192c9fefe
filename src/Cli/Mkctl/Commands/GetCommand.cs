using System.CommandLine;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Cli.Tables;
using Microkernel.Manifests;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl get</c>: what is declared.</summary>
internal sealed class GetCommand : WatchableCommand
{
    private readonly Argument<string> _kind = new("KIND")
    {
        Description = $"Kind of object, singular or plural, in upper or lower case: {KindArgument.Names}; or all.",
    };

    private readonly Argument<string[]> _names = new("NAME")
    {
        Description = "Names of the objects. Default: all objects of that kind.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<bool> _export = new("--export")
    {
        Description = "Print manifests without the fields that the cluster sets, as you would keep them in git.",
    };

    private readonly ObjectSelection _selection = new();
    private readonly SortOption _sort = new();

    /// <summary>Creates the command.</summary>
    public GetCommand(CommandEnvironment environment)
        : base("get", "Show declared objects. The YAML and JSON output can be passed to 'apply'.", environment)
    {
        Add(_kind);
        Add(_names);
        _selection.AddTo(this);
        _sort.AddTo(this);
        Add(_export);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl get resources", "Lists all resources, one per line."),
        ("mkctl get resource web -o yaml > web.yaml", "Prints a manifest that you can edit and apply."),
        ("mkctl get resources -l tier=web --failed", "Lists the failed resources that have this label."),
        ("mkctl get resources --on vapp1 --sort agent", "Lists the resources on vapp1, sorted by agent."),
        ("mkctl get all --export > cluster.yaml", "Everything declared, without the values of secrets."),
        ("mkctl get nodes -o name", "Names alone, such as Node/vapp1."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> ShowAsync(CommandSession session, CancellationToken cancellation)
    {
        var kind = KindArgument.ParseOrAll(session.Value(_kind).Split('/')[0]);
        var names = session.OptionalValue(_names) ?? [];
        if (kind is null && names.Length > 0)
        {
            throw CommandFailure.Usage("NAME", names[0], "a KIND before it, not 'all'");
        }

        var named = KindArgument.ParseObjects(session.Value(_kind), names);
        var objects = named.Count > 0
            ? await GetAsync(session, named, cancellation)
            : (await session.ReadAsync(
                "Reading",
                (invoker, options) => new ObjectService.ObjectServiceClient(invoker)
                    .ListAsync(new ListRequest { Kind = kind?.Name ?? string.Empty }, options),
                cancellation)).Objects.ToList();
        objects = _sort.Sort(session, await _selection.SelectAsync(session, objects, cancellation));
        Print(session, kind, objects, isSingle: named.Count == 1);
        return ExitCodes.Ok;
    }

    private static async Task<List<V1.Object>> GetAsync(
        CommandSession session, List<(Kind, string)> named, CancellationToken cancellation)
    {
        var objects = new List<V1.Object>();
        foreach (var (kind, name) in named)
        {
            var answer = await session.ReadAsync(
                $"Reading {kind}/{name}",
                (invoker, options) => new ObjectService.ObjectServiceClient(invoker)
                    .GetAsync(new GetRequest { Kind = kind.Name, Name = name }, options),
                cancellation);
            objects.Add(answer.Object);
        }

        return objects;
    }

    private static V1.Object WithoutServerFields(V1.Object stored) => new(stored)
    {
        Metadata = new()
        {
            Name = stored.Name(),
            Labels = { stored.Metadata.Labels },
            Annotations = { stored.Metadata.Annotations },
        },
    };

    private void Print(CommandSession session, Kind? kind, List<V1.Object> objects, bool isSingle)
    {
        var isExport = session.Value(_export);
        objects = isExport ? objects.ConvertAll(WithoutServerFields) : objects;
        switch (isExport && session.IsForPeople ? OutputFormat.Yaml : session.Format)
        {
            case OutputFormat.Yaml:
                session.Out.Write(ManifestWriter.ToYaml(objects));
                break;
            case OutputFormat.Json:
                session.Out.Write(isSingle ? ManifestWriter.ToJson(objects) : ManifestList.ToJson(objects));
                break;
            case OutputFormat.Name:
                objects.ForEach(o => session.Out.WriteLine(o.Title()));
                break;
            case var _ when objects.Count == 0:
                session.Remark(
                    $"There is no {kind?.Name ?? "object"}{(_selection.IsGiven(session) ? " that fits" : string.Empty)}.");
                break;
            default:
                var now = Timestamp.FromDateTimeOffset(session.Terminal.Time.GetUtcNow());
                ObjectTables.Write(session, objects, now);
                break;
        }
    }
}
