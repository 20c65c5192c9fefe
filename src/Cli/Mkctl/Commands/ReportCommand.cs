using System.CommandLine;
using System.Globalization;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Doctor;
using Microkernel.Cli.Failures;
using Microkernel.Cli.History;
using Microkernel.Cli.Output;
using Microkernel.Cli.Reports;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl report</c>: gathers what somebody needs who is to help from afar.</summary>
internal sealed class ReportCommand : ClusterCommand
{
    private readonly Argument<string?> _file = new("FILE")
    {
        Description =
            "The .tar.gz file to write, which must not exist yet. Default: mkctl-report-TIME.tar.gz in the current "
            + "directory.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly HistorySource _past = new();

    private readonly Option<string> _since = new("--since")
    {
        Description =
            "Include the history since this time: 02:00, yesterday, '2026-12-19 03:12', or 3d ago. Default: 24h.",
        HelpName = "TIME",
        DefaultValueFactory = _ => "24h",
    };

    /// <summary>Creates the command.</summary>
    public ReportCommand(CommandEnvironment environment)
        : base("report", "Collect diagnostic data from the cluster and this host, without secrets.", environment)
    {
        Add(_file);
        Add(_since);
        _past.AddTo(this);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl report", "Run it on each affected node, because it collects only local logs."),
        ("mkctl report --since 02:00", "Includes the history since two o'clock."),
        ("mkctl report /root/vapp1.tar.gz", "Check it before you send it: tar tzf /root/vapp1.tar.gz"),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var now = session.Terminal.Time.GetUtcNow();
        var since = new MomentText(session.Terminal.Time).Read("--since", session.Value(_since)!);
        var path = Path.GetFullPath(session.OptionalValue(_file)
            ?? string.Create(CultureInfo.InvariantCulture, $"mkctl-report-{now:yyyyMMdd-HHmmss}.tar.gz"));
        if (File.Exists(path))
        {
            throw new CommandFailure(ExitCodes.Failed, $"{path}: the file exists already; nothing was written.",
                "Choose another file name.");
        }

        var filter = new SecretFilter();
        var parts = new List<ReportPart>(HostParts.All())
        {
            new("host/doctor.txt", async cancel => string.Concat((await HostChecks.LookAsync(session, cancel)).Select(
                finding => $"{finding.Severity} {finding.Check}: {finding.Message} {finding.Remedy}\n"))),
        };
        if (await WaitOption.TryStatusAsync(session, cancellation) is { } status)
        {
            var objects = (await session.ReadAsync(
                "Reading",
                (invoker, options) => new ObjectService.ObjectServiceClient(invoker)
                    .ListAsync(new ListRequest(), options),
                cancellation)).Objects;
            filter.Learn(objects);
            SecretFilter.Redact(objects);
            parts.AddRange(ClusterParts.All(session, status, objects));
            parts.Add(HistoryPart.Since(session, _past, since));
        }
        else
        {
            session.Remark("No core answers: the report covers this host only.", Tone.Warning);
            if (_past.IsDirectory(session))
            {
                parts.Add(HistoryPart.Since(session, _past, since));
            }
        }

        using (var progress = new Progress(session, "Gathering"))
        {
            uint done = 0;
            await new ReportWriter(filter, now).WriteAsync(
                path, parts, name => progress.Show(name, done++, (uint)parts.Count), cancellation);
        }

        var bytes = new FileInfo(path).Length;
        session.Print(
            StructuredResult.Of(("file", path), ("bytes", bytes), ("parts", parts.Count)), [path],
            () => session.Out.WriteLine(string.Create(
                CultureInfo.InvariantCulture, $"{path}: {parts.Count} parts, {bytes:n0} bytes, secrets removed.")));
        return ExitCodes.Ok;
    }
}
