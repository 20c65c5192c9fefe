using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Migration;
using Microkernel.Import;

namespace Microkernel.Cli.Commands.Migrate;

/// <summary><c>mkctl migrate check|shadow</c>: what a take-over would lead to, while Pacemaker manages.</summary>
internal sealed class MigrateCompareCommand : ClusterCommand
{
    private readonly Option<KeyValuePair<string, string>[]> _fenceAgents = OptionValues.Pairs(
        "--fence-agent", "OLD=NEW", "Use the fence agent NEW where Pacemaker has OLD; may be given several times.");

    private readonly Option<KeyValuePair<string, string>[]> _resourceAgents = OptionValues.Pairs(
        "--resource-agent", "OLD=NEW", "Use the resource agent NEW where Pacemaker has OLD.");

    private readonly Option<bool> _reimport = new("--reimport")
    {
        Description =
            "Import again even if Pacemaker's configuration is unchanged. This overwrites your changes to imported "
            + "objects.",
    };

    private readonly bool _declares;

    /// <summary>Creates <c>shadow</c>, which declares, or <c>check</c>.</summary>
    public MigrateCompareCommand(bool declares, CommandEnvironment environment)
        : base(
            declares ? "shadow" : "check",
            declares
                ? "Run beside Pacemaker: declare its configuration in maintenance, probe, and list where Microkernel would decide otherwise."
                : "Import the live CIB, and list losses, obstacles and what a drill finds. Changes nothing.",
            environment)
    {
        _declares = declares;
        Add(_fenceAgents);
        Add(_resourceAgents);
        if (declares)
        {
            Add(_reimport);
        }
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples => _declares
        ?
        [
            ("mkctl migrate shadow", "Can be repeated. Exits with 13 for differences and 4 for obstacles."),
            ("mkctl migrate shadow --reimport", "After a password was changed in Pacemaker."),
        ]
        : [("mkctl migrate check", "Once all of Pacemaker's nodes have joined this cluster.")];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(2);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var options = new ImportOptions
        {
            FenceAgents = (session.Value(_fenceAgents) ?? []).ToDictionary(),
            ResourceAgents = (session.Value(_resourceAgents) ?? []).ToDictionary(),
        };
        var cutOver = await CutOver.OpenAsync(session, cancellation);
        if (cutOver.Step > MigrationStep.Shadow)
        {
            throw new CommandFailure(
                ExitCodes.Refused,
                $"The cut-over is at the step {cutOver.Step.Name()}; this needs a Pacemaker that manages.",
                "See 'mkctl migrate status'.");
        }

        var findings = cutOver.ObstaclesForward;
        if (findings.Count == 0 && _declares)
        {
            await cutOver.ClaimAsync(cancellation);
            var again = session.Value(_reimport) || options.FenceAgents.Count + options.ResourceAgents.Count > 0;
            findings = await cutOver.Shadowing.ShadowAsync(options, again, cancellation);
        }
        else if (findings.Count == 0)
        {
            findings = await cutOver.Shadowing.CheckAsync(options, cancellation);
        }

        MigrationView.Print(session, await cutOver.DescribeAsync(cancellation), findings);
        return MigrationView.ExitCodeOf(findings);
    }
}
