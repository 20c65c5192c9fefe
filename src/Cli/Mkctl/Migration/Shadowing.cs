using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Import;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Migration;

/// <summary>
/// What is done while Pacemaker runs: importing its configuration, adopting its state, comparing. Nothing here changes
/// Pacemaker.
/// </summary>
internal sealed class Shadowing(
    CommandSession session, OwnCluster own, PacemakerHosts pacemaker, IReadOnlyList<PacemakerHost> hosts)
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Returns what is known without declaring anything.</summary>
    public async Task<IReadOnlyList<MigrationFinding>> CheckAsync(ImportOptions options, CancellationToken cancellation)
    {
        var (theirs, imported, obstacles) = await ImportAsync(options, cancellation);
        Report(imported);
        List<MigrationFinding> findings =
            [.. obstacles, .. OfPacemaker(theirs), .. Differences.OfImport(imported.Result)];
        if (obstacles.Count > 0)
        {
            return findings;
        }

        var (objects, gone) = (imported.FitTo(own.Declared), imported.GoneOf(own.Declared));
        findings.AddRange(await TryAsync(imported, objects, cancellation));
        // Fence devices can be asked only once they are declared, which the shadow does.
        var drill = (await own.DrillAsync(objects, gone, cancellation)).Findings
            .Where(finding => finding is not { Check: DrillCheck.Fencing, Weight: DrillWeight.Unchecked });
        return [.. findings, .. Differences.OfDrill(drill)];
    }

    /// <summary>Declares Pacemaker's configuration unless that is done, and compares.</summary>
    /// <param name="options">How to import.</param>
    /// <param name="again">Whether to declare it also where it has not changed.</param>
    /// <param name="cancellation">Ends it early.</param>
    public async Task<IReadOnlyList<MigrationFinding>> ShadowAsync(
        ImportOptions options, bool again, CancellationToken cancellation)
    {
        var (theirs, imported, obstacles) = await ImportAsync(options, cancellation);
        if (obstacles.Count > 0)
        {
            return [.. obstacles, .. OfPacemaker(theirs)];
        }

        List<MigrationFinding> warnings = [];
        if (again || !imported.IsDeclaredIn(own.Declared))
        {
            Report(imported);
            warnings.AddRange(await TryAsync(imported, imported.FitTo(own.Declared), cancellation));
            session.Remark("Declaring Pacemaker's configuration, in maintenance and with fencing off …");
            await own.RecordAsync(MigrationStep.Shadow, cancellation, imported.FitTo, imported.GoneOf(own.Declared));
        }

        return [.. await CompareAsync(cancellation), .. warnings];
    }

    /// <summary>Compares the two managers as things are, and for the loss of each host.</summary>
    public async Task<IReadOnlyList<MigrationFinding>> CompareAsync(CancellationToken cancellation)
    {
        session.Remark("Comparing with Pacemaker …");
        var theirs = await pacemaker.WaitAsync(_ => null, cancellation);
        List<MigrationFinding> findings = [.. OfPacemaker(theirs), .. await AdoptAsync(theirs, cancellation)];
        foreach (var node in hosts.Select(host => host.Node))
        {
            findings.AddRange(Differences.OfLoss(
                node, await pacemaker.PlanAsync(node, cancellation), await own.PlanAsync(node, cancellation)));
        }

        return [.. findings.Distinct(), .. Differences.OfDrill(
            (await own.DrillAsync(own.Released, [], cancellation)).Findings)];
    }

    /// <summary>
    /// Probes the resources and takes the agents' attributes; returns what would then be otherwise than under
    /// Pacemaker.
    /// </summary>
    public async Task<IReadOnlyList<MigrationFinding>> AdoptAsync(PacemakerState theirs, CancellationToken cancellation)
    {
        var imported = new ImportedCluster(theirs, new ImportOptions());
        if (!imported.IsDeclaredIn(own.Declared))
        {
            var back = own.Step == MigrationStep.Shadow ? string.Empty : "mkctl migrate roll-back; then ";
            return [MigrationFinding.Obstacle(
                "Pacemaker's configuration has changed since it was imported", $"{back}mkctl migrate shadow")];
        }

        await own.RecordAsync(own.Step, cancellation, declared => declared.Select(imported.WithAttributes));
        // Before, as some agents read them to tell the role; after, as a probe alone leaves others than a running
        // monitor does.
        await CopyAttributesAsync(theirs, cancellation);
        await own.ProbeAsync(cancellation);
        var status = await CopyAttributesAsync(theirs, cancellation);
        return
        [
            .. Obstacles.OfState(theirs), .. Differences.ToTakeOver(theirs, status),
            .. Differences.OfImport(imported.Result),
            .. Differences.OfPlan(Differences.Ours, await own.PlanAsync(null, cancellation)),
        ];
    }

    private IEnumerable<MigrationFinding> OfPacemaker(PacemakerState theirs) =>
    [
        .. Obstacles.ToStop(hosts), .. Obstacles.OfState(theirs), .. Differences.OfHosts(hosts, theirs.Cib),
        .. theirs.IsInMaintenance
            ? [MigrationFinding.Obstacle(
                "Pacemaker is in maintenance", "End that first: a take-over would manage what somebody is working on.")]
            : Array.Empty<MigrationFinding>(),
    ];

    private void Report(ImportedCluster imported) =>
        session.Terminal.Error.Write(SafeText.Lines(imported.Result.ToText()));

    private async Task<(PacemakerState, ImportedCluster, List<MigrationFinding>)> ImportAsync(
        ImportOptions options, CancellationToken cancellation)
    {
        var theirs = await pacemaker.WaitAsync(_ => null, cancellation);
        var imported = new ImportedCluster(theirs, options);
        return (theirs, imported, [.. Obstacles.OfImport(
            imported, theirs, await own.StatusAsync(cancellation), own.Declared)]);
    }

    /// <summary>Returns what the cluster and the agents warn of, beyond the import's report.</summary>
    /// <exception cref="CommandFailure">The cluster would refuse the objects.</exception>
    private async Task<IEnumerable<MigrationFinding>> TryAsync(
        ImportedCluster imported, IEnumerable<V1.Object> objects, CancellationToken cancellation)
    {
        var request = new ApplyRequest
        {
            DryRun = true,
            Objects = { objects.Select(one => one.Clone()) },
            Prune = { imported.GoneOf(own.Declared).Select(one => one.Reference()) },
        };
        // These are the objects as the take-over would leave them.
        var cluster = request.Objects.FirstOrDefault(one => one.Cluster is not null);
        cluster?.Metadata.Annotations[MigrationMarks.Step] = RivalPacemaker.TakenOver;
        // Without its revision the cluster warns of each field that an object loses, as the shadow's own maintenance.
        var revisions = own.Declared.ToDictionary(one => one.Title(), one => one.Metadata.Revision);
        foreach (var one in request.Objects)
        {
            one.Metadata.Revision = revisions.GetValueOrDefault(one.Title());
        }

        return (await own.ApplyAsync(request, cancellation)).Warnings.Except(imported.Result.Warnings)
            .Select(warning => new MigrationFinding(FindingWeight.Warning, warning));
    }

    private async Task<GetStatusResponse> CopyAttributesAsync(PacemakerState theirs, CancellationToken cancellation)
    {
        GetStatusResponse status = new();
        await Polling.UntilAsync(session, "Taking the agents' attributes", LookInterval, async () =>
        {
            status = await own.StatusAsync(cancellation);
            var missing = AgentAttribute.ToAdopt(theirs, status);
            await pacemaker.SetAsync(missing, inPacemaker: false, cancellation);
            return missing.Select(attribute => $"{attribute.Name} is not set yet").FirstOrDefault();
        }, cancellation);
        return status;
    }
}
