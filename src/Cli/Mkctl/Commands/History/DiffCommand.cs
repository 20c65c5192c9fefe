using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.History;
using Microkernel.Cli.Manifests;
using Microkernel.Cli.Output;
using Microkernel.Manifests;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.History;

/// <summary><c>mkctl diff</c>: how the configuration differs from what it was, or from manifests.</summary>
internal sealed class DiffCommand : ClusterCommand
{
    private readonly HistorySource _source = new();
    private readonly PeriodOptions _period = new("24h");
    private readonly ManifestOptions _manifests = new(isRequired: false);

    private readonly Option<bool> _exitCode = new("--exit-code")
    {
        Description = "Exit with 13 if there are differences.",
    };

    /// <summary>Creates the command.</summary>
    public DiffCommand(CommandEnvironment environment)
        : base(
            "diff", "Show field by field how the configuration changed, or with -f what an apply would change.",
            environment)
    {
        _manifests.AddTo(this);
        _period.AddTo(this);
        _source.AddTo(this);
        Add(_exitCode);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl diff --since yesterday", "Shows what has changed since the beginning of yesterday."),
        ("mkctl diff --since 02:00 --until 04:00", "What was changed in these two hours."),
        ("mkctl diff -f site/ --prune -l source=git", "What 'mkctl apply' with these options would create, change and delete."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var differs = _manifests.AreGiven(session) ? await ShowManifestsAsync(session, cancellation)
            : await ShowPastAsync(session, cancellation);
        return differs && session.Value(_exitCode) ? ExitCodes.Different : ExitCodes.Ok;
    }

    private async Task<bool> ShowManifestsAsync(CommandSession session, CancellationToken cancellation)
    {
        if (_period.AreGiven(session) || _source.IsDirectory(session))
        {
            throw new CommandFailure(ExitCodes.Usage,
                "-f compares with the cluster as it is now: leave out --since, --until and --directory.");
        }

        var (manifests, pruned, _) = await _manifests.ReadAsync(session, overwrites: null, cancellation);
        return await ManifestDiff.PrintAsync(session, manifests, pruned, cancellation);
    }

    private async Task<bool> ShowPastAsync(CommandSession session, CancellationToken cancellation)
    {
        var request = _period.Request(session);
        request.Kind = HistoryKind.Change;
        var objects = new SortedDictionary<string, ChangedObject>(StringComparer.Ordinal);
        await _source.ReadAsync(session, request, record =>
        {
            foreach (var change in record.Change.Changes)
            {
                var title = (change.New ?? change.Old).Title();
                var first = objects.TryGetValue(title, out var known) ? known.Old : change.Old;
                objects[title] = new ChangedObject(first, change.New, record);
            }
        }, cancellation);
        var changed = objects.Where(pair => !SaysTheSame(pair.Value)).ToList();
        if (session.IsForPeople)
        {
            changed.ForEach(pair => Show(session, pair.Key, pair.Value));
        }
        else
        {
            var answer = new AuditRecord
            {
                Changes = { changed.Select(pair => new AuditChange { Old = pair.Value.Old, New = pair.Value.New }) },
            };
            session.Print(answer, changed.Select(pair => pair.Key), () => { });
        }

        if (changed.Count == 0 && session.IsForPeople)
        {
            session.Remark("The configuration has not changed.");
        }

        return changed.Count > 0;
    }

    private static bool SaysTheSame(ChangedObject one) =>
        (one.Old, one.New) is (null, null)
        || (one is { Old: not null, New: not null } && FieldDifference.Find(one.Old, one.New).Count == 0);

    private static void Show(CommandSession session, string title, ChangedObject one)
    {
        var begin = $"{HistoryLines.DateOf(session, one.Last.Time)}  {HistoryText.WhoOf(one.Last.Change)}  {title}  ";
        if (one.Old is null || one.New is null)
        {
            session.Out.WriteLine(SafeText.Line(begin + (one.Old is null ? "created" : "deleted")));
            return;
        }

        foreach (var field in FieldDifference.Find(one.Old, one.New))
        {
            session.Out.WriteLine(SafeText.Line($"{begin}{field.Path}: {field.Old ?? "-"} -> {field.New ?? "-"}"));
        }
    }

    /// <summary>An object that changed.</summary>
    /// <param name="Old">As it was before the first change; null where it did not exist.</param>
    /// <param name="New">As it is after the last; null where it is gone.</param>
    /// <param name="Last">The record of the last change.</param>
    private sealed record ChangedObject(V1.Object? Old, V1.Object? New, HistoryRecord Last);
}
