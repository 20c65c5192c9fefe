using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Doctor;
using Microkernel.Cli.Output;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl doctor</c>: whether this host has what a node needs.</summary>
internal sealed class DoctorCommand(CommandEnvironment environment) : ClusterCommand(
    "doctor", "Check this host: tools, modules, clock, networks, ports, firewall, watchdog, disk, fence devices.",
    environment)
{
    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl doctor", "Run it before 'mkctl init' or 'join', and when a node misbehaves."),
        ("mkctl doctor -o json", "For programs."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var findings = await HostChecks.LookAsync(session, cancellation);
        var answer = StructuredResult.Of(("findings", findings.Select(finding => StructuredResult.Of(
            ("check", finding.Check), ("severity", finding.Severity.ToString().ToLowerInvariant()),
            ("message", finding.Message), ("remedy", finding.Remedy)))));
        session.Print(
            answer, findings.Where(f => f.Severity != Severity.Info).Select(f => f.Check).Distinct(),
            () => Show(session, findings));
        return !session.IsForPeople ? ExitCodes.Ok : findings.Max(finding => finding.Severity) switch
        {
            Severity.Critical => ExitCodes.Critical,
            Severity.Warning => ExitCodes.Warnings,
            _ => ExitCodes.Ok,
        };
    }

    private static void Show(CommandSession session, IReadOnlyList<Finding> findings)
    {
        var table = new TextTable("CHECK", "RESULT", "FOUND");
        foreach (var finding in findings)
        {
            table.Add(
                finding.Check,
                finding.Severity switch
                {
                    Severity.Critical => new Cell("CRITICAL", Tone.Bad),
                    Severity.Warning => new Cell("warning", Tone.Warning),
                    _ => new Cell("good", Tone.Good),
                },
                finding.Message);
            table.AddNote(finding.Remedy.Length > 0 ? $"next: {finding.Remedy}" : string.Empty, Tone.Strong);
        }

        table.Write(session.Out, session.Style, session.TableWidth);
    }
}
