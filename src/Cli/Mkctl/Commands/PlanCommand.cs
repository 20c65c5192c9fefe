using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Manifests;
using Microkernel.Cli.Plans;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl plan</c>: what the scheduler would do now, or after an apply.</summary>
internal sealed class PlanCommand : ClusterCommand
{
    private readonly ManifestOptions _manifests = new(isRequired: false);

    private readonly Option<string[]> _nodeFail = new("--node-fail")
    {
        Description = "Plan as if this node were lost now; may be given several times.",
        HelpName = "NODE",
    };

    /// <summary>Creates the command.</summary>
    public PlanCommand(CommandEnvironment environment)
        : base(
            "plan", "Show what the cluster would do now, or with -f after an apply, in which order and why.",
            environment)
    {
        Add(_nodeFail);
        _manifests.AddTo(this);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl plan", "Each step with the steps that it waits for, then where everything goes."),
        ("mkctl plan --node-fail vapp1", "What would happen if vapp1 died; nothing is touched."),
        ("mkctl plan -f site/ --prune -l source=git", "What 'mkctl apply' with these options would stop, start and move."),
        ("mkctl plan -o json", "For scripts."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var request = new GetPlanRequest { LostNodes = { session.Value(_nodeFail) ?? [] } };
        if (_manifests.AreGiven(session))
        {
            var (manifests, pruned, _) = await _manifests.ReadAsync(session, overwrites: null, cancellation);
            request.Objects.Add(manifests.Select(manifest => manifest.Object));
            request.Deleted.Add(pruned.Select(gone => gone.Reference()));
        }

        return await PlanView.RunAsync(session, request, cancellation);
    }
}
