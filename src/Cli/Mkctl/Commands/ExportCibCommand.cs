using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Manifests;
using Microkernel.Import.Export;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl export cib</c>: writes the configuration as Pacemaker's.</summary>
internal sealed class ExportCibCommand : ClusterCommand
{
    private readonly Option<string[]> _files = new("--filename", "-f")
    {
        Description =
            "Export these manifests (files, directories, or - for standard input) instead of the cluster's objects.",
    };

    private readonly Option<string[]> _offline = new("--offline")
    {
        Description = "Mark this node as offline; may be given several times. All other nodes are online.",
        HelpName = "NODE",
    };

    private readonly Option<bool> _withStatus = new("--with-status")
    {
        Description = "Include the current state: active resources, failures and node attributes.",
    };

    /// <summary>Creates the command.</summary>
    public ExportCibCommand(CommandEnvironment environment)
        : base(
            "cib",
            "Print the configuration as a CIB for Pacemaker's crm_verify and crm_simulate, or for mkctl simulate. "
            + "By default, all nodes in it are online and no resource is running. The values of secrets are omitted.",
            environment)
    {
        Add(_files);
        Add(_offline);
        Add(_withStatus);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl export cib > cib.xml && crm_simulate -x cib.xml -S", "What Pacemaker would make of this cluster."),
        (
            "mkctl export cib --with-status > now.xml && mkctl simulate -f now.xml",
            "Saves the current state for a simulation elsewhere."),
        ("mkctl export cib -f site.yaml --offline node1", "Exports manifests instead, with one node offline."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var files = session.Value(_files) ?? [];
        var withStatus = session.Value(_withStatus);
        if (withStatus && (files.Length > 0 || session.Value(_offline) is { Length: > 0 }))
        {
            throw CommandFailure.Usage(
                "--with-status", null, "expected no --filename and no --offline: it is the running cluster's state");
        }

        var objects = files.Length > 0
            ? ManifestFiles.Read(session, files).Select(m => m.Object).ToList()
            : (await session.ReadAsync(
                "Reading",
                (invoker, options) =>
                    new ObjectService.ObjectServiceClient(invoker).ListAsync(new ListRequest(), options),
                cancellation)).Objects.ToList();
        var seen = withStatus
            ? await session.ReadStatusAsync("Reading", cancellation)
            : null;
        session.Out.Write(CibExport.ToXml(objects, session.Value(_offline), seen));
        return ExitCodes.Ok;
    }
}
