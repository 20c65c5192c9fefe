using System.Text.Json;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Tmds.DBus.Protocol;
using static Microkernel.Drivers.Ocf.CheckAgents;

namespace Microkernel.Drivers.Ocf;

/// <summary>A job that runs by a calendar on the host that has the resource. Its monitors begin the runs.</summary>
/// <remarks>A job that fails is a problem and no failed resource, which would disturb the rest of its group.</remarks>
/// <param name="host">This host.</param>
/// <param name="folder">For its notes; it is emptied when the host boots.</param>
/// <param name="time">The clock.</param>
internal sealed class ScheduledJobAgent(IJobHost host, string folder, TimeProvider time) : IResourceAgent
{
    public const string Class = "schedule";

    private readonly ResourceNotes _started = new(Path.Combine(folder, "started"));
    private readonly ResourceNotes _unlaunched = new(Path.Combine(folder, "unlaunched"));

    public string Name => $"{Class}:job";

    public bool ChecksItself => true;

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) => new(new Agent
    {
        Name = Name,
        Summary = "Runs a command or a unit by a calendar, once for each date in the whole cluster",
        Description = "A run begins with the first monitor after its date. A date at which the resource ran nowhere is"
            + " caught up. A stop of the resource cuts off a run that is under way. It needs systemd.",
        Parameters =
        {
            Required("calendar", "Its dates, as OnCalendar= of systemd takes them, such as 02:00 or Mon *-*-* 06:30."),
            Optional("command", "A shell command."),
            new Parameter { Name = "unit", Summary = "A service to start instead. Disable its timer on all hosts." },
            Optional("user", "Who runs the command instead of root."),
            Optional("repeatable", "Whether a run that was cut off begins again.", ParameterType.Boolean, "false"),
        },
        Actions =
        {
            Actions(intervalSeconds: 10).Where(action => action.Name != "stop"),
            new AgentAction { Name = "stop", Timeout = TimeSpan.FromMinutes(3).ToDuration() },
        },
        Commands = { new AgentCommand { Name = "run", Summary = "Run it now", Warning = "This is an extra run." } },
    });

    public async Task<IReadOnlyList<ParameterProblem>> ValidateAsync(
        AgentParameters parameters, IReadOnlyDictionary<string, string> meta, CancellationToken cancellationToken)
    {
        await CheckAsync(parameters, meta, cancellationToken);
        return [];
    }

    public async Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        var job = operation.Resource;
        var isStarted = _started.Find(job) is not null;
        switch (operation.Action)
        {
            case ResourceAction.Start:
                await CheckAsync(operation.Parameters, operation.Meta, cancellationToken);
                _started.Write(job, "");
                return Running([]);
            case ResourceAction.Stop when isStarted:
                await Keeper(operation).StopAsync(cancellationToken);
                _started.Remove(job);
                return new(Outcome.Ok, ResourceState.Stopped) { Attributes = JobReport.None(job) };
            case ResourceAction.Stop:
                return new(Outcome.Ok, ResourceState.Stopped);
            case ResourceAction.Monitor when !isStarted:
                return new(Outcome.NotRunning, ResourceState.Stopped);
            case ResourceAction.Monitor when operation.IsRecurring() && IsManaged(operation):
                return Running(await AdvanceAsync(operation, cancellationToken));
            case ResourceAction.Monitor or ResourceAction.Reload:
                return Running([]);
            case ResourceAction.Notify when isStarted && operation.Meta.GetValueOrDefault("command") == "run":
                var record = await Keeper(operation).AdvanceAsync(runsNow: true, cancellationToken);
                return CommandAnswer.Of(ResourceState.Started, "unit", JobUnit.NameOf(job)) with
                {
                    Attributes = JobReport.Of(job, record, time.GetUtcNow()),
                };
            default:
                throw Unsupported(operation);
        }
    }

    private static bool IsManaged(ResourceOperation operation) =>
        operation.Meta.GetValueOrDefault("is-managed") == "true";

    private static ResourceResult Running(AttributeChange[] attributes) =>
        new(Outcome.Ok, ResourceState.Started) { Attributes = attributes };

    private JobKeeper Keeper(ResourceOperation operation) => new(operation, host, _unlaunched, time);

    private async Task CheckAsync(
        AgentParameters parameters, IReadOnlyDictionary<string, string> meta, CancellationToken ct)
    {
        if (meta.ContainsKey("clone-max"))
        {
            throw new AgentArgumentException("parameters", "expected no clone: a job runs on one host");
        }

        await host.NextDateAsync(JobSettings.Read(parameters, node: "").Calendar, host.Zone, time.GetUtcNow(), ct);
    }

    private async Task<AttributeChange[]> AdvanceAsync(ResourceOperation operation, CancellationToken ct)
    {
        using var timer = new CancellationTokenSource(operation.Timeout * 0.8, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(timer.Token, ct);
        try
        {
            var record = await Keeper(operation).AdvanceAsync(runsNow: false, limit.Token);
            return JobReport.Of(operation.Resource, record, time.GetUtcNow());
        }
        catch (Exception e) when (e is OperationCanceledException or RpcException { StatusCode: StatusCode.Cancelled })
        {
            // The status reports a lost quorum, and the next monitor tries again.
            return [];
        }
        catch (Exception e) when (e is RpcException or DBusExceptionBase or ResourceActionException or IOException
            or AgentArgumentException or JsonException)
        {
            return JobReport.OfTrouble(operation.Resource, e.Message);
        }
    }
}
