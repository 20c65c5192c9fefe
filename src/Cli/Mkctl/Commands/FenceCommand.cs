using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Plans;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl fence</c>: takes a node's power or storage away, now.</summary>
internal sealed class FenceCommand : ClusterCommand
{
    private readonly Argument<string> _node = new("NODE") { Description = "Node to fence." };

    private readonly Option<bool> _yes = new("--yes", "-y")
    {
        Description = "Do not ask for confirmation. Required without a terminal.",
    };

    private readonly Option<string?> _reason = new("--reason")
    {
        Description = "Reason to record in the fencing history.",
        HelpName = "TEXT",
    };

    private readonly Option<string?> _unlessStopped = new("--unless-stopped")
    {
        Description =
            "Do not fence the node if the cluster has stopped this resource there. Meant for DRBD's fence-peer "
            + "handler.",
        HelpName = "RESOURCE",
    };

    private readonly Option<bool> _expires = new("--expires")
    {
        Description =
            "While the node answers, wait for its fence device and at least 12 s more; ending the command withdraws "
            + "the request until then. Accepts that the node's services stay down. Meant for DRBD's fence-peer "
            + "handler.",
    };

    private readonly DryRunOption _dryRun = new();

    /// <summary>Creates the command.</summary>
    public FenceCommand(CommandEnvironment environment)
        : base("fence", "Fence a node now, and wait until it is verified off.", environment)
    {
        Add(_node);
        Add(_yes);
        Add(_reason);
        Add(_unlessStopped);
        Add(_expires);
        Add(_dryRun);
        AddForce();
        Add(new FenceConfirmCommand(environment));
        Add(new FenceHistoryCommand(environment));
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl fence vapp2", "Asks, fences, and waits until a device has verified that vapp2 is off."),
        ("mkctl fence vapp2 --yes --reason 'hangs on I/O'", "Skips the confirmation, for use in scripts."),
        ("mkctl fence history", "Lists earlier fence actions with their times, reasons and devices."),
        ("mkctl fence confirm vapp2", "If no device can verify it, but you have checked that vapp2 is off."),
    ];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(5);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var request = new FenceRequest
        {
            Node = session.Value(_node),
            Reason = session.Value(_reason) ?? string.Empty,
            UnlessStopped = session.Value(_unlessStopped) ?? string.Empty,
            Expires = session.Value(_expires),
            Force = session.IsForced,
        };
        if (session.Value(_dryRun))
        {
            return await PlanView.DryRunAsync(
                session, new GetPlanRequest { LostNodes = { request.Node }, CheckedFence = request }, cancellation);
        }

        if (!session.Value(_yes) && !Confirmation.Confirms(
            session, $"{request.Node} will lose its power or storage immediately. Fence it? [y/N] ", "y", "--yes"))
        {
            session.Remark("Nothing was done.");
            return ExitCodes.Failed;
        }

        await session.AvoidAsync(request.Node, cancellation);
        var answer = await FenceAsync(session, request, cancellation);
        session.Print(
            answer, [$"Node/{request.Node}"],
            () => session.Out.WriteLine(answer.Spared
                ? $"{request.Node} is not fenced: {request.UnlessStopped} is stopped there."
                : $"{request.Node} is fenced: {answer.Device} verified it off"
                    + (answer.Duration is { } took ? $" in {DurationText.Format(Rounded(took.ToTimeSpan()))}." : ".")));
        return ExitCodes.Ok;
    }

    /// <summary>Asks for a fencing, and waits for its end.</summary>
    public static async Task<FenceResponse> FenceAsync(
        CommandSession session, FenceRequest request, CancellationToken cancellation)
    {
        try
        {
            return await session.CallAsync(
                $"Fencing {request.Node}",
                (invoker, options) => new OperationService.OperationServiceClient(invoker).FenceAsync(request, options),
                cancellation);
        }
        catch (OperationCanceledException)
        {
            session.Remark($"Stopped waiting, but {StillAsked(request.Node)}");
            throw;
        }
        catch (CommandFailure e) when (e.ExitCode == ExitCodes.Timeout)
        {
            throw new CommandFailure(e.ExitCode, e.Message, $"Do not repeat it: {StillAsked(request.Node)}", e.Details);
        }
        catch (CommandFailure e) when (e.ExitCode == ExitCodes.Conflict)
        {
            throw new CommandFailure(
                ExitCodes.Failed, e.Message,
                $"Check the fence devices. Expect {request.Node} to be fenced as soon as they work, "
                + $"unless it reboots or you run 'mkctl cancel {request.Node}'. "
                + $"If you are sure that the node is off: mkctl fence confirm {request.Node}",
                e.Details);
        }
    }

    private static string StillAsked(string node) =>
        $"the cluster keeps trying until a device has verified {node} off: see 'mkctl fence history {node}'.";

    private static TimeSpan Rounded(TimeSpan time) => TimeSpan.FromMilliseconds(Math.Round(time.TotalMilliseconds));
}
