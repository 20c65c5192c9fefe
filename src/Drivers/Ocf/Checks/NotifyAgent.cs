using System.Collections.Concurrent;
using System.Net;
using System.Net.NetworkInformation;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using static Microkernel.Drivers.Ocf.CheckAgents;

namespace Microkernel.Drivers.Ocf;

/// <summary>Runs scripts after this host has gained or lost an address, with the states of keepalived.</summary>
/// <remarks>It only watches, so that no script can hold up a failover or fail a stop.</remarks>
internal sealed class NotifyAgent(ResourceNotes states, ResourceNotes results, TimeProvider time) : IResourceAgent
{
    private const string Master = "master", Backup = "backup", Fault = "fault", Stop = "stop", Any = "any";

    // An operation runs at most six scripts: two for each of three states.
    private const double ShareOfOperation = 0.1;

    // By resource, until a monitor reports it: a script may fail long after the operation that started it.
    private readonly ConcurrentDictionary<string, string> _failures = new();

    public string Name => "check:notify";

    public bool ChecksItself => true;

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) => new(new Agent
    {
        Name = Name,
        Summary = "Runs scripts when a host gains or loses an address, as keepalived does",
        Description = "Declare it as a clone. A script that fails is reported and moves nothing. One that takes longer"
            + " than a tenth of the operation's timeout continues in the background.",
        Parameters =
        {
            Required("address", "The IP address to watch."),
            Optional("checks", "The checks whose failure is a fault, with commas."),
            Script(Master, "after the host has got the address"),
            Script(Backup, "when it lacks the address, and no check fails"),
            Script(Fault, "when it lacks the address, and a check fails"),
            Script(Stop, "when this resource stops"),
            Script(Any, "after each of these, with the arguments TYPE NAME STATE PRIORITY"),
            PerNode(Optional("type", "The argument TYPE.", ParameterType.String, "INSTANCE")),
            PerNode(Optional("name", "The argument NAME; by default the resource's name.")),
            PerNode(Optional("priority", "The argument PRIORITY.", ParameterType.Integer, "100")),
        },
        Actions = { Actions(intervalSeconds: 1) },
    });

    public Task<IReadOnlyList<ParameterProblem>> ValidateAsync(
        AgentParameters parameters, CancellationToken cancellationToken)
    {
        var reader = new ParameterReader(parameters, node: "");
        return IPAddress.TryParse(reader.Text("address"), out _)
            ? Task.FromResult<IReadOnlyList<ParameterProblem>>([])
            : throw reader.Wrong("address", "an IP address without a prefix length");
    }

    public async Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        var resource = operation.Resource;
        if (AgentTest.ActionOf(operation) is { } tested)
        {
            var state = (states.Find(resource) ?? Stop).ToUpperInvariant();
            return tested == "monitor" ? Tested(isGood: true, $"monitor: the state is {state}") : Untestable(tested);
        }

        var isStarted = states.Find(resource) is not null;
        switch (operation.Action)
        {
            case ResourceAction.Stop:
                if (isStarted)
                {
                    await FollowAsync(operation);
                    await EnterAsync(Stop, operation);
                }

                states.Remove(resource);
                _failures.TryRemove(resource, out _);
                return new(Outcome.Ok, ResourceState.Stopped) { Attributes = [Problem(resource, null)] };
            case ResourceAction.Monitor or ResourceAction.Reload when !isStarted:
                return new(Outcome.NotRunning, ResourceState.Stopped);
            case ResourceAction.Start:
            case ResourceAction.Monitor when operation.IsRecurring():
                return new(Outcome.Ok, ResourceState.Started) { Attributes = await FollowAsync(operation) };
            case ResourceAction.Monitor or ResourceAction.Reload:
                return new(Outcome.Ok, ResourceState.Started);
            default:
                throw Unsupported(operation);
        }
    }

    private static Parameter PerNode(Parameter parameter) => new(parameter) { PerNode = true };

    private static Parameter[] Script(string name, string when) =>
    [
        PerNode(Optional(name, $"A shell command that runs {when}.")),
        PerNode(Optional($"{name}-user", "Who runs that instead of root, as USER or USER:GROUP.")),
    ];

    private static AttributeChange Problem(string resource, string? failure) => ResourceProblem.Attribute(
        resource,
        failure is null ? null : new(
            "MK-SCRIPT-FAILED", failure, "Repair the script, and run it by hand on that host."));

    // The bytes leave out the scope of a link-local address.
    private static bool HostHas(IPAddress address) => NetworkInterface.GetAllNetworkInterfaces()
        .SelectMany(link => link.GetIPProperties().UnicastAddresses)
        .Any(own => own.Address.GetAddressBytes().SequenceEqual(address.GetAddressBytes()));

    private string StateOf(ParameterReader reader, string? before)
    {
        if (IPAddress.TryParse(reader.Text("address"), out var address) && HostHas(address))
        {
            return Master;
        }

        var checks = reader.List("checks").Select(check => CheckResult.Parse(results.Find(check)));

        // A check that stops has not recovered.
        return checks.Any(result => result is null ? before == Fault : result.Fails) ? Fault : Backup;
    }

    private async Task<AttributeChange[]> FollowAsync(ResourceOperation operation)
    {
        var before = states.Find(operation.Resource);
        var state = StateOf(new ParameterReader(operation.Parameters, operation.Node), before);
        if (state == before)
        {
            return _failures.TryRemove(operation.Resource, out var late) ? [Problem(operation.Resource, late)] : [];
        }

        // A host that recovers is a backup first, even if no monitor has seen that.
        if (before == Fault && state == Master)
        {
            await EnterAsync(Backup, operation);
        }

        await EnterAsync(state, operation);
        states.Write(operation.Resource, state);
        _failures.TryRemove(operation.Resource, out var failure);
        return [Problem(operation.Resource, failure)];
    }

    private async Task EnterAsync(string state, ResourceOperation operation)
    {
        var reader = new ParameterReader(operation.Parameters, operation.Node);
        string[] arguments =
        [
            reader.Text("type") ?? "INSTANCE", reader.Text("name") ?? operation.Resource, state.ToUpperInvariant(),
            reader.Text("priority") ?? "100",
        ];
        await RunAsync(state, [], reader, operation);
        await RunAsync(Any, arguments, reader, operation);
    }

    private async Task RunAsync(string script, string[] arguments, ParameterReader reader, ResourceOperation operation)
    {
        if (reader.Text(script) is not { } text)
        {
            return;
        }

        var line = string.Join(' ', arguments.Select(ShellCommand.Quoted).Prepend(text.TrimEnd()));
        var command = new ShellCommand(line, reader.Text($"{script}-user"), operation.Parameters);
        try
        {
            await WatchAsync(command, script, operation.Resource).WaitAsync(operation.Timeout * ShareOfOperation, time);
        }
        catch (TimeoutException)
        {
            // It continues in the background.
        }
    }

    private async Task WatchAsync(ShellCommand command, string script, string resource)
    {
        string? failure;
        try
        {
            failure = await command.RunAsync(CancellationToken.None);
        }
        catch (CommandNotRunException e)
        {
            failure = e.Message;
        }

        if (failure is not null)
        {
            _failures.TryAdd(
                resource, $"The script '{script}' of {resource} has failed: {ShellCommand.WithoutOutput(failure)}.");
        }
    }
}
