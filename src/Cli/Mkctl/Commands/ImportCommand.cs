using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Manifests;
using Microkernel.Cli.Output;
using Microkernel.Cli.Terminals;
using Microkernel.Import;
using Microkernel.Manifests;
using Microkernel.Model;
using Microkernel.Replay.Trials;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl import</c>: turns the files of another cluster into manifests.</summary>
internal sealed class ImportCommand : ClusterCommand
{
    private readonly Argument<string[]> _paths = new("PATH")
    {
        Description =
            "Files or directories of one cluster, or - for standard input. A subdirectory named after a host holds "
            + "that host's files. Formats are detected automatically: cluster.conf, corosync.conf, openais.conf, CIB "
            + "XML, crm shell, pcs config, ha.cf, haresources, drbd.conf, multipath.conf, targets.conf, ietd.conf, "
            + "keepalived.conf, variables of Ansible's role ha_cluster, saveconfig.json, iscsid.conf, ifcfg-*, "
            + "netplan, interfaces, Xen and libvirt guests, pe-input-N.bz2 and crm_report archives.",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<bool> _apply = new("--apply")
    {
        Description =
        "Apply the imported objects in one transaction."
    };

    private readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "With --apply: let the cluster check everything and change nothing.",
    };

    private readonly Option<KeyValuePair<string, string>[]> _fenceAgents = OptionValues.Pairs(
        "--fence-agent", "OLD=NEW", "Use the fence agent NEW where the file says OLD; may be given several times.");

    private readonly Option<KeyValuePair<string, string>[]> _resourceAgents = OptionValues.Pairs(
        "--resource-agent", "OLD=NEW", "Replace the resource agent OLD with NEW, such as ocf:pacemaker:ping.");

    private readonly Option<bool> _verbose = new("--verbose")
    {
        Description = "Report every line of the files, including those whose meaning is unchanged.",
    };

    private readonly Option<bool> _withSecrets = new("--with-secrets")
    {
        Description = "Print the values of secrets, which are otherwise omitted. --apply always applies them.",
    };

    private readonly Option<bool> _withStatus = new("--with-status")
    {
        Description = "Also read a CIB's status: node attributes and, for the report, where resources ran.",
    };

    /// <summary>Creates the command.</summary>
    public ImportCommand(CommandEnvironment environment)
        : base(
            "import",
            "Convert another cluster's configuration to manifests on standard output, and report any differences "
            + "on standard error.",
            environment)
    {
        Add(_paths);
        Add(_apply);
        AddForce();
        Add(_dryRun);
        Add(_fenceAgents);
        Add(_resourceAgents);
        Add(_verbose);
        Add(_withSecrets);
        Add(_withStatus);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl import /etc/cluster/cluster.conf > site.yaml", "Writes manifests that you can review and edit."),
        ("mkctl import site/", "A whole cluster: site/node1/etc/..., site/node2/etc/..."),
        ("mkctl import cib.xml drbd.conf --apply --dry-run", "Checks whether this cluster would accept them."),
        ("mkctl import c.conf --fence-agent fence_manual=fence_ipmilan", "Replaces a fence agent."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var (apply, dryRun) = (session.Value(_apply), session.Value(_dryRun));
        if (dryRun && !apply)
        {
            throw CommandFailure.Usage("--dry-run", null, "needs --apply: without it nothing is changed anyway");
        }

        var result = Import(session);
        if (result.IsPartOfACluster && result.Objects.Any(o => o.Cluster is not null))
        {
            result = result with { Manifests = [.. result.Manifests.Where(m => m.Object.Cluster is null)] };
            session.Remark(
                "note: the files have no settings of a cluster, so your cluster keeps its own, such as stickiness.");
        }

        if (result.Succeeded)
        {
            var findings = FailoverTrial.Run(result.Objects, session.Terminal.Time.GetUtcNow());
            result = result with { Warnings = [.. findings, .. result.Warnings] };
        }

        var report = (result with { LostFencing = null }).ToText(session.Value(_verbose));
        session.Terminal.Error.Write(SafeText.Lines(report));
        if (!result.Succeeded)
        {
            throw new CommandFailure(
                ExitCodes.Refused, "It cannot be imported as it is; nothing was sent.",
                "Fix the errors in the report, and import again.");
        }

        if (apply)
        {
            await ApplyAsync(session, result, dryRun, cancellation);
        }
        else
        {
            Print(session, result);
        }

        if (result.LostFencing is { } lost)
        {
            session.Terminal.Error.WriteLine(SafeText.Lines(lost));
        }

        return ExitCodes.Ok;
    }

    private static async Task ApplyAsync(
        CommandSession session, ImportResult result, bool dryRun, CancellationToken cancellation)
    {
        // An object is replaced whole: a Node would lose its standby, and the Cluster its maintenance.
        var declared = await DeclaredObjects.ListAsync(session, null, cancellation);
        var runsOthers = InitialObjects.IsInUse(declared, result.Objects);
        var kept = result.Objects.Where(o => o.Node is { } node
            ? declared.Any(d => d.Title() == o.Title())
                && (result.IsPartOfACluster ? node.Equals(new V1.NodeSpec()) : runsOthers)
            : o.Cluster is not null && runsOthers).ToList();
        if (kept.Count > 0)
        {
            session.Remark(
                $"note: this adds to a cluster, so it does not change {string.Join(", ", kept.Select(o => o.Title()))}."
                    + " Your cluster's default timeouts and stickiness count for the new resources, not the files'."
                    + " To replace these too, import into a file, remove their annotation"
                    + $" {InitialObjects.Annotation}, and apply that.",
                Tone.Warning);
        }

        var manifests = result.Objects.Except(kept)
            .Select(o => new Manifest(o, null, 0, new Dictionary<string, (int Line, int Column)>())).ToList();
        var answer = await ManifestApplier.ApplyAsync(session, manifests, dryRun, cancellation);
        session.Print(
            answer, ManifestApplier.Names(answer), () => ManifestApplier.Show(session, session.Out, answer, dryRun));
    }

    private static CommentedObject WithoutValues(CommentedObject manifest) =>
        manifest.Object.SpecCase == V1.Object.SpecOneofCase.Secret
            ? new CommentedObject(
                Redaction.WithoutSecrets(manifest.Object),
                [.. manifest.Head.Take(1), "The values are left out: --with-secrets prints them."])
            : manifest;

    private ImportResult Import(CommandSession session)
    {
        var options = new ImportOptions
        {
            WithStatus = session.Value(_withStatus),
            ResourceAgents = (session.Value(_resourceAgents) ?? []).ToDictionary(),
            FenceAgents = (session.Value(_fenceAgents) ?? []).ToDictionary(),
        };
        var paths = session.Value(_paths) ?? [];
        if (paths is ["-"])
        {
            return Importer.Import(session.Terminal.In, Terminal.InName, options);
        }

        return paths.FirstOrDefault(p => !File.Exists(p) && !Directory.Exists(p)) is { } missing
            ? throw CommandFailure.Usage("PATH", missing, "files and folders, or - alone for standard input")
            : Importer.ImportPaths(paths, options);
    }

    private void Print(CommandSession session, ImportResult result)
    {
        var hidden = !session.Value(_withSecrets)
            && result.Objects.Any(o => o.SpecCase == V1.Object.SpecOneofCase.Secret);
        var manifests = result.Manifests.Select(one => hidden ? WithoutValues(one) : one)
            .Select(one => one.Object is { Cluster: null, Node: null }
                ? one
                : one with { Object = InitialObjects.Mark(one.Object) })
            .ToList();
        switch (session.Format)
        {
            case OutputFormat.Json:
                session.Out.Write(Tables.ManifestList.ToJson(manifests.Select(m => m.Object)));
                break;
            case OutputFormat.Name:
                manifests.ForEach(m => session.Out.WriteLine(m.Object.Title()));
                break;
            default:
                session.Out.Write(ManifestWriter.ToYaml(manifests));
                break;
        }

        if (hidden)
        {
            session.Remark(
                "note: the values of secrets are left out; --with-secrets prints them, --apply applies them.",
                Tone.Warning);
        }
    }
}
