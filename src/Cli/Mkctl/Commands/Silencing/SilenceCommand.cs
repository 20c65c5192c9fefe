using System.CommandLine;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Silencing;

/// <summary><c>mkctl acknowledge</c> and <c>mkctl silence</c>: stop the messages about problems.</summary>
internal sealed class SilenceCommand : ClusterCommand
{
    private readonly ProblemArguments _problems = new();

    private readonly Option<TimeSpan?> _for =
        OptionValues.Duration("--for", "How long, such as 2h; at most 30d. Default: 1h.");

    private readonly Option<string?> _reason =
        new("--reason") { Description = "A note for your colleagues, which the status shows.", HelpName = "TEXT" };

    private SilenceCommand(string name, string description, CommandEnvironment environment)
        : base(name, description, environment)
    {
        _problems.AddTo(this);
        Add(_reason);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples => IsForATime
        ?
        [
            ("mkctl silence shop --for 2h --reason 'new release'", "Everything about a group and its members."),
            ("mkctl silence MK-DRILL --for 3d", "One kind of problem. 'mkctl unsilence' ends it sooner."),
        ]
        :
        [
            ("mkctl acknowledge", "All problems that the status has now."),
            ("mkctl acknowledge MK-FENCE-DEVICE bmc1 --reason 'ticket 4711'", "One of them."),
        ];

    private bool IsForATime => Options.Contains(_for);

    public static SilenceCommand Acknowledge(CommandEnvironment environment) => new(
        "acknowledge", "Mark problems as known: no more messages until they have gone or get worse.", environment);

    public static SilenceCommand Silence(CommandEnvironment environment)
    {
        var command = new SilenceCommand(
            "silence", "Send no messages about present or future problems for a time.", environment);
        command.Add(command._for);
        return command;
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var (code, name) = _problems.Read(session);
        var request = new SetSilenceRequest
        {
            Code = code,
            Object = name,
            Duration = IsForATime ? (session.Value(_for) ?? TimeSpan.FromHours(1)).ToDuration() : null,
            Reason = session.Value(_reason) ?? "",
        };
        var answer = await session.CallAsync(
            "Silencing",
            (via, options) => new IncidentService.IncidentServiceClient(via).SetSilenceAsync(request, options),
            cancellation);
        session.Print(answer, answer.Silences.Select(SilenceText.Subject), () => answer.Silences.ToList()
            .ForEach(one => session.Out.WriteLine(SilenceText.Line(one, session.Terminal.ToLocal))));
        return ExitCodes.Ok;
    }
}
