using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Manifests;
using Microkernel.Model;

namespace Microkernel.Cli.Manifests;

/// <summary>
/// The options by which <c>apply</c>, <c>diff</c> and <c>plan</c> know what is to be declared and what is to go.
/// </summary>
/// <param name="isRequired">Whether the command does nothing without manifests.</param>
internal sealed class ManifestOptions(bool isRequired)
{
    private const int NamesMax = 10;

    private readonly Option<string[]> _files = new("--file", "-f")
    {
        Description = "A manifest, a directory of manifests (*.yaml, *.yml, *.json), or - for standard input.",
        HelpName = "FILE|DIR|-",
        Required = isRequired,
    };

    private readonly Option<bool> _prune = new("--prune")
    {
        Description =
            "Delete objects that match --selector but are not in the manifests. Nodes are never deleted.",
    };

    private readonly Option<string[]> _selector = new("--selector", "-l")
    {
        Description = "For --prune: the labels of all objects that these manifests manage, such as source=git.",
        HelpName = "LABELS",
    };

    /// <summary>Adds the options to a command.</summary>
    public void AddTo(Command command)
    {
        command.Add(_files);
        command.Add(_prune);
        command.Add(_selector);
    }

    /// <summary>Returns whether any of them is given.</summary>
    public bool AreGiven(CommandSession session) =>
        session.Value(_files) is { Length: > 0 } || session.Value(_prune)
        || session.Value(_selector) is { Length: > 0 };

    /// <summary>Reads the manifests, fits saved ones to today's cluster, and finds what is to be pruned.</summary>
    /// <param name="session">The command's session.</param>
    /// <param name="overwrites">Whether what was changed since <c>get</c> printed it is replaced; null: if <c>get
    /// all</c> printed it.</param>
    /// <param name="cancellation">Ends it early.</param>
    /// <exception cref="CommandFailure">An option or a manifest is wrong.</exception>
    public async Task<(IReadOnlyList<Manifest> Manifests, List<V1.Object> Pruned, List<string> Warnings)> ReadAsync(
        CommandSession session, bool? overwrites, CancellationToken cancellation)
    {
        var selector = SelectorOf(session);
        var manifests = ManifestFiles.Read(session, session.Value(_files) is { Length: > 0 } files
            ? files : throw new CommandFailure(ExitCodes.Usage, "-f is missing.", "Name the manifests: -f FILE|DIR"));
        var fits = overwrites ?? SavedManifests.AreOfAll(manifests);
        var declared = fits || selector is not null ? await DeclaredObjects.ListAsync(session, null, cancellation) : [];
        var warnings = new List<string>();
        var pruned = selector is null ? [] : Pruned(manifests, declared, selector, warnings);
        if (fits)
        {
            (manifests, var adjustments) = SavedManifests.Fit(manifests, declared);
            warnings.AddRange(adjustments);
        }

        warnings.ForEach(warning => session.Remark($"warning: {warning}", Tone.Warning));
        return (manifests, pruned, warnings);
    }

    private static List<V1.Object> Pruned(
        IReadOnlyList<Manifest> manifests, IReadOnlyList<V1.Object> declared, LabelSelector selector,
        List<string> warnings)
    {
        var unlabelled = manifests.Select(m => m.Object).Where(o => o.Node is null && !selector.Matches(o))
            .Select(o => o.Title()).ToList();
        if (!manifests.Any(m => selector.Matches(m.Object)))
        {
            // With the wrong folder or the wrong label, everything of another team would go.
            throw new CommandFailure(
                ExitCodes.Refused,
                $"No object of the manifests has {selector}, so every object with that label would be deleted; "
                + "nothing was changed.",
                "Give the manifests that label, or correct --selector. To delete them all, use 'mkctl delete'.");
        }

        if (unlabelled.Count > 0)
        {
            warnings.Add(
                $"without {selector}, and so never pruned: {string.Join(", ", unlabelled.Take(NamesMax))}"
                    + (unlabelled.Count > NamesMax ? $" and {unlabelled.Count - NamesMax} more" : string.Empty));
        }

        return [.. declared.Where(o => o.Node is null && selector.Matches(o))
            .ExceptBy(manifests.Select(m => m.Object.Title()), o => o.Title())];
    }

    private LabelSelector? SelectorOf(CommandSession session) =>
        (session.Value(_prune), session.Value(_selector) ?? []) switch
        {
            (false, []) => null,
            (false, _) => throw new CommandFailure(ExitCodes.Usage,
                "--selector applies only with --prune: all of the manifests are applied."),
            (true, []) => throw new CommandFailure(
                ExitCodes.Usage, "--prune needs --selector.",
                "Name the label that all objects of these manifests have, such as -l source=git."),
            (true, var labels) => LabelSelector.Parse(string.Join(',', labels)) is { NeedsLabel: true } selector
                ? selector
                : throw CommandFailure.Usage("--selector", string.Join(',', labels), "at least one KEY=VALUE or KEY"),
        };
}
