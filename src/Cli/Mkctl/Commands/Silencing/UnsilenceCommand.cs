using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Silencing;

/// <summary><c>mkctl unsilence</c>: ends silences and acknowledgements.</summary>
internal sealed class UnsilenceCommand : ClusterCommand
{
    private readonly ProblemArguments _problems = new();

    /// <summary>Creates the command.</summary>
    public UnsilenceCommand(CommandEnvironment environment)
        : base("unsilence", "End silences and acknowledgements; what is still open is then reported.", environment) =>
        _problems.AddTo(this);

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl unsilence shop", "Those of a group and its members."),
        ("mkctl unsilence", "All of them."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var (code, name) = _problems.Read(session);
        var answer = await session.CallAsync(
            "Ending silences",
            (via, options) => new IncidentService.IncidentServiceClient(via)
                .EndSilenceAsync(new() { Code = code, Object = name }, options),
            cancellation);
        var subjects = answer.Silences.Select(SilenceText.Subject).ToList();
        session.Print(answer, subjects, () => session.Out.WriteLine(subjects.Count == 0
            ? "There is no such silence; 'mkctl status' lists those in force."
            : $"Ended the silence of {string.Join(", ", subjects)}."));
        return ExitCodes.Ok;
    }
}
