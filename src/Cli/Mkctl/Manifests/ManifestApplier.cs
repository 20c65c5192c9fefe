using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.Cli.Output;
using Microkernel.Cli.Plans;
using Microkernel.Manifests;
using Microkernel.Model;
using Microkernel.V1;
using Change = Microkernel.V1.ApplyResult.Types.Change;

namespace Microkernel.Cli.Manifests;

/// <summary>Sends objects to the cluster and tells what became of each.</summary>
internal static class ManifestApplier
{
    /// <summary>
    /// Prints what became of each object; after a dry run also what the cluster would do, else what cannot run now.
    /// </summary>
    /// <param name="session">The command's session.</param>
    /// <param name="objects">What was applied.</param>
    /// <param name="answer">What the cluster answered.</param>
    /// <param name="dryRun">Whether nothing was changed.</param>
    /// <param name="cancellation">Ends it early.</param>
    /// <param name="verb">What to call a change, as "disabled"; by default "configured".</param>
    /// <param name="warns">False where the caller looks at the outcome itself.</param>
    public static async Task PrintAsync(
        CommandSession session, IEnumerable<V1.Object> objects, ApplyResponse answer, bool dryRun,
        CancellationToken cancellation, string? verb = null, bool warns = true)
    {
        session.Print(answer, Names(answer), () => Show(session, session.Out, answer, dryRun, verb));
        if (dryRun && session.IsForPeople)
        {
            session.Out.WriteLine();
            var deleted = answer.Results.Where(result => result.Change == Change.Deleted)
                .Select(result => result.Object);
            PlanView.Show(session, await PlanView.AskAsync(
                session, new GetPlanRequest { Objects = { objects }, Deleted = { deleted } }, cancellation));
        }
        else if (!dryRun && warns && answer.Results.Any(result => result.Change != Change.Unchanged))
        {
            WarningLines.Warn(session, answer.Obstacles);
        }
    }

    /// <summary>Applies all, or none.</summary>
    public static async Task<ApplyResponse> ApplyAsync(
        CommandSession session, IReadOnlyList<Manifest> manifests, bool dryRun, CancellationToken cancellation,
        bool strict = false, IEnumerable<V1.Object>? pruned = null, bool force = false, string previewDigest = "")
    {
        var request = new ApplyRequest
        {
            DryRun = dryRun,
            Strict = strict,
            Force = force || session.IsForced,
            PreviewDigest = previewDigest,
        };
        request.Objects.Add(manifests.Select(m => m.Object));
        request.Prune.Add(pruned?.Select(o => o.Reference()) ?? []);
        try
        {
            return await session.CallAsync(
                $"Applying {manifests.Count} objects",
                (invoker, options) => new ObjectService.ObjectServiceClient(invoker).ApplyAsync(request, options),
                cancellation);
        }
        catch (CommandFailure e) when (e.ExitCode == ExitCodes.Refused && e.Details.Count > 0)
        {
            throw new CommandFailure(
                e.ExitCode, "The cluster refused the manifests; nothing was changed.",
                "Fix the problems above and apply again."
                    + (strict ? " Where the agent's own check is mistaken, add --force." : ""),
                [.. e.Details.Select(d => ManifestPosition.Of(manifests, d) is { } at ? $"{at}: {d}" : d)]);
        }
    }

    /// <summary>Writes what became of each object to a writer, and what may surprise to standard error.</summary>
    public static void Show(
        CommandSession session, TextWriter to, ApplyResponse answer, bool dryRun, string? changed = null)
    {
        foreach (var result in answer.Results)
        {
            var (verb, tone) = result.Change switch
            {
                Change.Created => ("created", Tone.Good),
                Change.Configured => (changed ?? "configured", Tone.Good),
                Change.Unchanged => ("unchanged", Tone.Faint),
                Change.Deleted => ("deleted", Tone.Warning),
                _ => ("sent", Tone.Plain),
            };
            var style = to == session.Out ? session.Style : new TerminalStyle(false);
            to.WriteLine(
                $"{result.Object.Kind}/{SafeText.Line(result.Object.Name)} {style.Paint(verb, tone)}"
                + (dryRun ? " (dry run)" : string.Empty));
        }

        foreach (var warning in answer.Warnings)
        {
            session.Remark($"warning: {warning}", Tone.Warning);
        }
    }

    /// <summary>Returns kind and name of each object of an answer.</summary>
    public static IEnumerable<string> Names(ApplyResponse answer) =>
        answer.Results.Select(r => $"{r.Object.Kind}/{r.Object.Name}");
}
