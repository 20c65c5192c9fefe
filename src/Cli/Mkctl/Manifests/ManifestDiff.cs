using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Manifests;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Manifests;

/// <summary>Shows what an apply would change, field by field. It only reads, so a viewer may ask.</summary>
internal static class ManifestDiff
{
    /// <summary>Prints the differences; returns whether there are any.</summary>
    public static async Task<bool> PrintAsync(
        CommandSession session, IReadOnlyList<Manifest> manifests, List<V1.Object> pruned,
        CancellationToken cancellation)
    {
        var declared = (await DeclaredObjects.ListAsync(session, null, cancellation)).ToDictionary(o => o.Title());
        var resealed = await ChangedSecretsAsync(
            session, [.. manifests.Where(m => declared.ContainsKey(m.Object.Title()))],
            cancellation);
        var objects = manifests.Select(m => m.Object).ToList();
        var isInUse = InitialObjects.IsInUse(declared.Values, objects);
        List<AuditChange> changes =
        [
            .. objects.Where(one => !(isInUse && InitialObjects.Yields(one, declared.GetValueOrDefault(one.Title()))))
                .Select(one => AsApplied(one, declared.GetValueOrDefault(one.Title())))
                .Where(change => change.Old is null || resealed.Contains(change.New.Title())
                    || FieldDifference.Find(change.Old, change.New).Count > 0),
            .. pruned.Select(gone => new AuditChange { Old = gone }),
        ];
        session.Print(
            new AuditRecord { Changes = { changes } }, changes.Select(change => (change.New ?? change.Old).Title()),
            () => changes.ForEach(change => Show(session, change, resealed)));
        List<string> disabled =
        [
            .. from one in objects
               where Holds.StaysDisabled(one, AsApplied(one, declared.GetValueOrDefault(one.Title())).New)
               select $"{one.Title()} stays disabled by a command, although its manifest does not say so.",
            .. from relatives in Holds.DisabledRelatives(objects, declared.Values)
               select $"{relatives.Key} does not run as declared: a command has disabled {relatives.First()}.",
        ];
        disabled.ForEach(line => session.Remark(line, Tone.Warning));
        if (changes.Count + disabled.Count == 0 && session.IsForPeople)
        {
            session.Remark("The cluster's configuration matches the manifests.");
        }

        return changes.Count + disabled.Count > 0;
    }

    // What the cluster keeps where a manifest does not say it.
    private static AuditChange AsApplied(V1.Object wanted, V1.Object? old)
    {
        var next = Redaction.WithoutSecrets(wanted).Clone();
        next.Metadata?.Annotations.Remove(InitialObjects.Annotation);
        Holds.CarryOver(next, old);
        if (next.Node is { Id: 0 } node && old is not null)
        {
            node.Id = old.Node.Id;
        }

        if (next.Resource is { } resource)
        {
            resource.InstanceName = resource.InstanceName == next.Name() ? string.Empty
                : resource.InstanceName.Length > 0 ? resource.InstanceName : old?.Resource.InstanceName ?? string.Empty;
        }

        return new AuditChange { Old = old, New = next };
    }

    // No value of a secret leaves the cluster, so the cluster compares them.
    private static async Task<HashSet<string>> ChangedSecretsAsync(CommandSession session, List<Manifest> manifests,
        CancellationToken cancellation)
    {
        var secrets = manifests.Select(m => m.Object)
            .Where(o => o.Secret?.Values.Values.Any(value => value.Length > 0) == true)
            .Select(o => new V1.Object(o) { Metadata = new ObjectMeta(o.Metadata) { Revision = 0 } }).ToList();
        try
        {
            var request = new ApplyRequest { DryRun = true, Objects = { secrets } };
            var answer = secrets.Count == 0 ? new ApplyResponse() : await session.ReadAsync(
                "Comparing secrets", (invoker, options) =>
                    new ObjectService.ObjectServiceClient(invoker).ApplyAsync(request, options), cancellation);
            return [.. answer.Results.Where(result => result.Change != ApplyResult.Types.Change.Unchanged)
                .Select(result => $"Secret/{result.Object.Name}")];
        }
        catch (CommandFailure e) when (e.ExitCode == ExitCodes.Refused)
        {
            session.Remark(
                $"warning: the values of {string.Join(", ", secrets.Select(o => o.Title()))} were not compared: {e.Message}",
                Tone.Warning);
            return [];
        }
    }

    private static void Show(CommandSession session, AuditChange change, HashSet<string> resealed)
    {
        var title = (change.New ?? change.Old).Title();
        var (verb, tone) = change.Old is null ? ("is created", Tone.Good)
            : change.New is null ? ("is deleted", Tone.Warning)
                : ("changes", Tone.Plain);
        session.Out.WriteLine($"{SafeText.Line(title)} {session.Style.Paint(verb, tone)}");
        var fields = change.New is null ? []
            : FieldDifference.Find(change.Old, change.New)
                .Where(field => field.Path is not ("kind" or "metadata.name")).ToList();
        foreach (var field in fields)
        {
            var isSecret = change.New!.Secret is not null
                && field.Path.StartsWith("spec.values.", StringComparison.Ordinal);
            var before = change.Old is null ? string.Empty : $"{Text(field.Old, isSecret)} -> ";
            session.Out.WriteLine("  " + SafeText.Line($"{field.Path}: {before}{Text(field.New, isSecret)}"));
        }

        if (resealed.Contains(title))
        {
            session.Out.WriteLine(
                fields.Count == 0 ? "  spec.values: a value differs" : "  spec.values: values may differ too");
        }
    }

    private static string Text(string? value, bool isSecret) =>
        value is null ? "-" : isSecret ? "***" : value.Length == 0 ? "\"\"" : value;
}
