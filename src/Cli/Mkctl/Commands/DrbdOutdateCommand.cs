using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Model.Reports;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl drbd outdate</c>, which DRBD's handler tries before it asks for a fencing.</summary>
internal sealed class DrbdOutdateCommand : ClusterCommand
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>With its default settings, DRBD needs so long to notice a dead link.</summary>
    private static readonly TimeSpan RetryTime = TimeSpan.FromSeconds(21);

    private readonly Argument<string> _resource = new("RESOURCE")
    {
        Description = "The resource, by its name in the cluster.",
    };

    private readonly Option<string> _node = new("--node")
    {
        Description = "The node whose copy is marked.",
        HelpName = "NODE",
        Required = true,
    };

    private readonly Option<string> _for = new("--for")
    {
        Description = "The node that wants to write alone.",
        HelpName = "NODE",
        Required = true,
    };

    /// <summary>Creates the command.</summary>
    public DrbdOutdateCommand(CommandEnvironment environment)
        : base(
            "outdate",
            "Keep a disconnected copy from being promoted until it has caught up. Meant for DRBD's fence-peer handler.",
            environment)
    {
        Add(_resource);
        Add(_node);
        Add(_for);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl drbd outdate disk --node vapp2 --for vapp1", "Marks the copy once vapp2 has lost the connection too."),
    ];

    /// <summary>A busy host answers late, and would be fenced if nobody waited for it.</summary>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(4);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var request = new InstructResourceRequest
        {
            Node = session.Value(_node)!,
            Resource = session.Value(_resource),
            Command = "admin-outdate",
            AskingNode = session.Value(_for)!,
        };
        var time = session.Terminal.Time;
        var began = time.GetTimestamp();
        while (true)
        {
            var mayRetry = time.GetElapsedTime(began) < (session.GivenTimeout ?? RetryTime);
            var answer = await TryAsync(session, request, mayRetry, cancellation);
            if (answer is not null && answer.IsOutdated())
            {
                session.Print(
                    answer, [$"Resource/{request.Resource}"],
                    () => session.Out.WriteLine($"The copy of {request.Resource} on {request.Node} is outdated."));
                return ExitCodes.Ok;
            }

            if (answer is not null && !(mayRetry && answer.IsStillConnected()))
            {
                throw new CommandFailure(
                    ExitCodes.Refused, $"The copy on {request.Node} is not marked: {ObjectionIn(answer)}.");
            }

            await Task.Delay(RetryInterval, time, cancellation);
        }
    }

    private static string ObjectionIn(InstructResourceResponse answer) => answer switch
    {
        { Succeeded: false } => answer.Reason,
        _ when answer.IsStillConnected() => "it is connected to its peer",
        _ => "its driver has no such command",
    };

    /// <summary>Null if a core or the driver is away, as in its restart.</summary>
    private static async Task<InstructResourceResponse?> TryAsync(
        CommandSession session, InstructResourceRequest request, bool mayRetry, CancellationToken cancellation)
    {
        try
        {
            return await session.CallAsync(
                $"Marking the copy on {request.Node}",
                (invoker, options) =>
                    new NodeDriverService.NodeDriverServiceClient(invoker).InstructResourceAsync(request, options),
                cancellation);
        }
        catch (CommandFailure e) when (e.ExitCode == ExitCodes.Unreachable && mayRetry)
        {
            return null;
        }
    }
}
