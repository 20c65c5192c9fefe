using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.Cli.Manifests;
using Microkernel.Manifests;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Changes;

/// <summary>
/// A command that changes some fields of declared objects: it reads them, changes them, and applies them at the
/// revision that it read. If somebody else was faster it begins again, so that neither change is lost.
/// </summary>
internal abstract class ChangeCommand : ClusterCommand
{
    private const int TriesMax = 5;

    private readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "Validate the change and show what the cluster would do, without changing anything.",
    };

    private readonly Option<bool> _force = new("--force")
    {
        Description = "Accept parameters that look misspelt, or that the agent's own check (validate-all) rejects.",
    };

    /// <summary>Creates the command.</summary>
    protected ChangeCommand(string name, string description, CommandEnvironment environment)
        : base(name, description, environment)
    {
    }

    /// <summary>Gets what the output calls an object that was changed, as "disabled".</summary>
    protected virtual string? Verb => null;

    /// <summary>Adds the options of every change; last, so that the help shows the command's own first.</summary>
    protected virtual void AddDryRun()
    {
        AddForce();
        Add(_dryRun);
    }

    /// <summary>Has parameters refused that their agent rejects, and adds the option that accepts them.</summary>
    protected void AddAgentCheck() => Add(_force);

    /// <summary>
    /// Tells whether parameters are checked: the command has such a check, and the user does not force them.
    /// </summary>
    protected bool ChecksParameters(CommandSession session) => Options.Contains(_force) && !session.Value(_force);

    /// <summary>Tells whether nothing is to be changed.</summary>
    protected bool IsDryRun(CommandSession session) => session.Value(_dryRun);

    /// <summary>Returns the objects as they are to be.</summary>
    protected abstract Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation);

    /// <summary>
    /// Returns the pursuit of what the change is for, having checked it; null where the declaration is all that is
    /// asked.
    /// </summary>
    /// <exception cref="CommandFailure">It cannot happen.</exception>
    protected virtual Task<GoalTracker?> PursueAsync(
        CommandSession session, IReadOnlyList<V1.Object> changed, CancellationToken cancellation) =>
        Task.FromResult<GoalTracker?>(null);

    /// <summary>Follows a change that has been made.</summary>
    protected virtual Task FinishAsync(
        CommandSession session, GoalTracker tracker, ApplyResponse answer, CancellationToken cancellation) =>
        tracker.FinishAsync(answer.Revision, cancellation);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var dryRun = IsDryRun(session);
        GoalTracker? tracker = null;
        var (changed, answer) = await ApplyAsync(
            session,
            async () =>
            {
                var objects = await ChangeAsync(session, cancellation);
                tracker = await PursueAsync(session, objects, cancellation);
                return objects;
            },
            cancellation, dryRun, ChecksParameters(session));
        await ManifestApplier.PrintAsync(session, changed, answer, dryRun, cancellation, Verb, warns: tracker is null);
        if (tracker is not null && !dryRun)
        {
            await FinishAsync(session, tracker, answer, cancellation);
        }

        return ExitCodes.Ok;
    }

    /// <summary>Reads, changes and applies, again where somebody else changed an object in between.</summary>
    internal static async Task<(IReadOnlyList<V1.Object> Changed, ApplyResponse Answer)> ApplyAsync(
        CommandSession session, Func<Task<IReadOnlyList<V1.Object>>> change, CancellationToken cancellation,
        bool dryRun = false, bool strict = false, bool force = false, string previewDigest = "")
    {
        for (var attempt = 1; ; attempt++)
        {
            var objects = await change();
            try
            {
                return (objects, await ManifestApplier.ApplyAsync(
                    session, [.. objects.Select(ToManifest)], dryRun, cancellation, strict, force: force,
                    previewDigest: previewDigest));
            }
            catch (CommandFailure e) when (e.ExitCode == ExitCodes.Conflict && attempt < TriesMax)
            {
                // Read again: the change is made to what is there now.
            }
        }
    }

    private static Manifest ToManifest(V1.Object changed) =>
        new(changed, File: null, Line: 0, new Dictionary<string, (int Line, int Column)>());
}
