using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.Cli.Plans;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Backups;

/// <summary><c>mkctl resume</c>: ends the maintenance in which a restored cluster begins.</summary>
internal sealed class ResumeCommand : ClusterCommand
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private readonly Option<string[]> _without = new("--without")
    {
        Description = "Continue although this node has not reported. A host is fenced; of a witness, you confirm "
            + "that it is off. May be given several times.",
        HelpName = "NODE",
    };

    private readonly Option<bool> _overwrite = new("--overwrite-files")
    {
        Description = "Replace the files on the hosts that differ from the backup's Files.",
    };

    private readonly Option<bool> _yes = new("--yes", "-y") { Description = "Do not ask for confirmation." };
    private readonly Option<bool> _dryRun = new("--dry-run") { Description = "Only show the findings and the plan." };

    public ResumeCommand(CommandEnvironment environment)
        : base("resume", "After a restore, show what runs on the hosts, and let the cluster act if you agree.",
            environment)
    {
        Add(_without);
        Add(_overwrite);
        Add(_yes);
        Add(_dryRun);
        AddForce();
    }

    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl resume", "After 'mkctl restore --hold' on each node."),
        ("mkctl resume --without vapp2", "If vapp2 is lost."),
    ];

    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var status = await Progress.ShowAsync(
            session, "Waiting for the nodes and their probes", WaitAsync(session, cancellation));
        if (!status.Maintenance)
        {
            session.Print(new GetPlanResponse(), [], () => session.Out.WriteLine("The cluster is not being held."));
            return ExitCodes.Ok;
        }

        var silent = status.Nodes.Where(node => node.State is NodeState.Unknown or NodeState.Unclean);
        var supposed = new GetPlanRequest
        {
            Objects = { await ReleasedAsync(session, cancellation) },
            LostNodes = { silent.Select(node => node.Name) },
        };
        // A silent node may be declared lost or confirmed off meanwhile, which this plan supposes already.
        var isAsked = !session.Value(_yes) && !session.Value(_dryRun);
        var digest = isAsked && !silent.Any() ? await DigestAsync(session, supposed, cancellation) : "";
        var plan = await PlanView.AskAsync(session, supposed, cancellation);
        session.Print(plan, [], () => RestoreFindings.Show(session, status, plan));
        if (Awaited(session, status) is [_, ..] nodes)
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"It is not known what runs on {string.Join(", ", nodes)}; nothing was changed.",
                $"Restore the same backup there. For what is lost, add: --without {string.Join(" --without ", nodes)}");
        }

        var files = status.Problems.Where(problem => problem.Code == RestoreFindings.FileDiffers)
            .Select(problem => problem.About.Name).ToList();
        if (files.Count > 0 && !session.Value(_overwrite))
        {
            throw new CommandFailure(
                ExitCodes.Refused,
                $"These Files would overwrite other contents: {string.Join(", ", files)}; nothing was changed.",
                "Repeat the changes that were made to them or their Secrets, or add --overwrite-files.");
        }

        if (session.Value(_dryRun))
        {
            return ExitCodes.Ok;
        }

        if (isAsked && !Confirmation.Confirms(session, "Let the cluster act? [y/N] ", "y", "--yes"))
        {
            throw new CommandFailure(ExitCodes.Refused, "The cluster stays in maintenance.");
        }

        foreach (var witness in silent.Where(node => node.Witness))
        {
            await session.CallAsync(
                $"Confirming that {witness.Name} is off",
                (invoker, options) => new OperationService.OperationServiceClient(invoker).ConfirmFencedAsync(
                    new() { Node = witness.Name }, options),
                cancellation);
        }

        await ChangeCommand.ApplyAsync(
            session, () => ReleasedAsync(session, cancellation), cancellation,
            force: files.Count + Lost(session).Length > 0, previewDigest: digest);
        session.Remark("The cluster manages its resources again. Follow it with 'mkctl status --watch'.");
        return ExitCodes.Ok;
    }

    private static async Task<string> DigestAsync(
        CommandSession session, GetPlanRequest supposed, CancellationToken ct) =>
        (await PlanView.AskAsync(session, new(supposed) { Assess = true, Force = true }, ct)).PreviewDigest;

    private static Task<IReadOnlyList<V1.Object>> ReleasedAsync(CommandSession session, CancellationToken ct) =>
        MaintenanceCommand.SwitchedAsync(session, ["cluster/cluster"], on: false, ct);

    private List<string> Awaited(CommandSession session, GetStatusResponse status) =>
        [.. status.Nodes.Where(RestoreFindings.IsUnknown).Select(node => node.Name).Except(Lost(session))];

    private string[] Lost(CommandSession session) => session.Value(_without) ?? [];

    /// <summary>Returns the status once every node is probed, or else as it is when the time is up.</summary>
    private async Task<GetStatusResponse> WaitAsync(CommandSession session, CancellationToken cancellation)
    {
        var time = session.Terminal.Time;
        var began = time.GetTimestamp();
        while (true)
        {
            var status = await session.Cluster.CallAsync(
                (invoker, options) => new ClusterService.ClusterServiceClient(invoker).GetStatusAsync(new(), options),
                cancellation, isRead: true);
            var misspelt = Lost(session).Except(status.Nodes.Select(node => node.Name)).FirstOrDefault();
            if (status.Quorate && misspelt is not null)
            {
                throw CommandFailure.Usage("--without", misspelt, "the name of a node");
            }

            var outlook = status.Quorate ? await TryOutlookAsync(session, cancellation) : null;
            var isLate = time.GetElapsedTime(began) > (session.GivenTimeout ?? DefaultTimeout);
            if (outlook is not null && (isLate || IsSettled(session, outlook)))
            {
                return outlook.Status;
            }

            if (isLate)
            {
                throw new CommandFailure(
                    ExitCodes.Timeout, "The cluster has no quorum; nothing was changed.",
                    "Restore the same file with the same options on each member, so that all print the same cluster "
                    + "ID. If most members are lost, restore again and name the others with --member.");
            }

            await Task.Delay(Interval, time, cancellation);
        }
    }

    private static async Task<Outlook?> TryOutlookAsync(CommandSession session, CancellationToken cancellation)
    {
        try
        {
            // The plan first: where that has no probes left, the status shows what they found.
            var plan = await PlanView.AskAsync(session, new(), cancellation);
            return new Outlook(await session.ReadStatusAsync("Asking for the status", cancellation), plan);
        }
        catch (CommandFailure)
        {
            return null;
        }
    }

    private bool IsSettled(CommandSession session, Outlook outlook) =>
        !outlook.Status.Maintenance || (outlook.KnowsWhatRuns && Awaited(session, outlook.Status).Count == 0);
}
