using System.Diagnostics;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Tmds.DBus.Protocol;

namespace Microkernel.Drivers.Ocf;

/// <summary>A unit of systemd as a resource: systemd does the work, the cluster alone decides.</summary>
internal sealed class SystemdAgent(string name, SystemdUnit unit, FailureWatch watch) : IResourceAgent
{
    private static readonly TimeSpan MonitorTimeout = TimeSpan.FromSeconds(100);

    /// <summary>How long a description or a check waits for a systemd that does not answer.</summary>
    private static readonly TimeSpan QuestionPatience = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Errors of systemd that another try on this node does not change.</summary>
    private static readonly string[] Lasting =
    [
        "NoSuchUnit", "LoadFailed", "InvalidName", "UnitMasked", "BadUnitSetting", "OnlyByDependency",
        "JobTypeNotApplicable",
    ];

    public string Name => name;

    public bool ChecksItself => true;

    public async ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken)
    {
        try
        {
            var (own, timeouts, isDaemon) = await RetryAsync(unit.DescribeAsync, QuestionPatience, cancellationToken);
            return new Agent
            {
                Name = name,
                Summary = own.Description,
                Traits = new()
                {
                    AliasOf = own.Id.Length == 0 || own.Id == own.Name ? "" : $"systemd:{own.Id}",
                    RunsDaemon = isDaemon,
                },
                Actions =
                {
                    new AgentAction { Name = "start", Timeout = timeouts.Start.ToDuration() },
                    new AgentAction { Name = "stop", Timeout = timeouts.Stop.ToDuration() },
                    new AgentAction
                    {
                        Name = "monitor", Timeout = MonitorTimeout.ToDuration(),
                        Interval = TimeSpan.FromMinutes(1).ToDuration(),
                    },
                    new AgentAction { Name = "reload", Timeout = timeouts.Start.ToDuration() },
                },
            };
        }
        catch (DBusExceptionBase e)
        {
            throw new AgentMetadataException($"systemd cannot be asked: {e.Message}", e);
        }
    }

    public async Task<IReadOnlyList<ParameterProblem>> ValidateAsync(
        AgentParameters parameters, CancellationToken cancellationToken)
    {
        try
        {
            var warnings = await RetryAsync(unit.CheckAsync, QuestionPatience, cancellationToken);
            return [.. warnings.Select(warning => new ParameterProblem { Message = warning, Warning = true })];
        }
        catch (DBusExceptionBase e)
        {
            return [new ParameterProblem { Message = $"systemd cannot be asked: {e.Message}", Warning = true }];
        }
    }

    public async Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        if (operation.Parameters.Values.Count > 0)
        {
            throw new AgentArgumentException("parameters", "expected none: a unit of systemd takes no parameters");
        }

        if (AgentTest.ActionOf(operation) is not null)
        {
            return new ResourceResult(
                Outcome.Failed, ResourceState.Unspecified,
                $"systemd runs it: see 'systemctl status {unit.Name}' on that node");
        }

        try
        {
            // Ends before the operation does, so that the result names the cause and not a timeout.
            return await watch.RunAsync(
                operation, () => RetryAsync(ct => ActAsync(operation, ct), operation.Timeout * 0.8, cancellationToken),
                unit);
        }
        catch (DBusErrorReplyException e)
            when (Lasting.Any(error => e.ErrorName.EndsWith($".{error}", StringComparison.Ordinal)))
        {
            return new ResourceResult(
                Outcome.FailedHere, ResourceState.Unspecified, $"systemd refuses: {e.ErrorMessage}");
        }
        catch (DBusExceptionBase e)
        {
            return new ResourceResult(
                Outcome.Failed, ResourceState.Unspecified, $"systemd cannot be asked: {e.Message}");
        }
    }

    private Task<ResourceResult> ActAsync(ResourceOperation operation, CancellationToken ct) => operation.Action switch
    {
        ResourceAction.Start => unit.StartAsync(ct),
        ResourceAction.Stop => unit.StopAsync(IsManaged(operation), ct),
        // Only a recurring monitor shows that the cluster keeps the unit on this node.
        ResourceAction.Monitor => unit.MonitorAsync(
            operation.Meta.GetValueOrDefault("interval", "") is not ("" or "0"), IsManaged(operation), ct),
        ResourceAction.Reload => unit.ReloadAsync(ct),
        _ => Task.FromResult(new ResourceResult(
            Outcome.FailedHere, ResourceState.Unspecified, $"units of systemd have no action {operation.Action}")),
    };

    private static bool IsManaged(ResourceOperation operation) =>
        operation.Meta.GetValueOrDefault("is-managed") == "true";

    /// <summary>Repeats what fails because systemd is off the bus, as during `systemctl daemon-reexec`.</summary>
    private static async Task<T> RetryAsync<T>(
        Func<CancellationToken, Task<T>> act, TimeSpan patience, CancellationToken ct)
    {
        for (var waited = Stopwatch.StartNew(); ; await Task.Delay(RetryInterval, ct))
        {
            try
            {
                return await act(ct);
            }
            catch (DBusExceptionBase e) when (SystemdBus.IsAbsence(e) && waited.Elapsed < patience)
            {
                // Each action may be begun again.
            }
        }
    }
}
