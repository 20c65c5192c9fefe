using System.Security.Cryptography;
using System.Text;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using static Microkernel.Drivers.Ocf.CheckAgents;

namespace Microkernel.Drivers.Ocf;

/// <summary>Runs a check at each monitor, and keeps its result in an attribute of the node.</summary>
/// <remarks>A failed check is no failed resource: the check has to keep running to see the recovery.</remarks>
internal sealed class CheckAgent(ICheck check, ResourceNotes results, TimeProvider time) : IResourceAgent
{
    private const int RunsMax = 100_000;

    // The share of an operation's time that the check may take, so that a check that hangs fails no operation.
    private const double ShareOfOperation = 0.5;

    public string Name => check.Description.Name;

    public bool ChecksItself => true;

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) => new(new Agent(check.Description)
    {
        Description = "Declare it as a clone. Each monitor runs the check, and sets the node's attribute with the"
            + " resource's name to 1 or 0. The first result counts at once, and a stop deletes the attribute.",
        Parameters =
        {
            Optional("rise", "Successes in a row after which a failed check passes.", ParameterType.Integer, "1"),
            Optional("fall", "Failures in a row after which a passed check fails.", ParameterType.Integer, "1"),
            Optional(
                "timeout", "A run fails after this time, or after half of the operation's timeout.",
                ParameterType.Duration, "5s"),
            Optional("invert", "Count a success as a failure, and the reverse.", ParameterType.Boolean, "false"),
            Optional("quiet", "Do not report a failure as a problem.", ParameterType.Boolean, "false"),
        },
        Actions = { Actions(intervalSeconds: 2) },
    });

    public Task<IReadOnlyList<ParameterProblem>> ValidateAsync(
        AgentParameters parameters, CancellationToken cancellationToken)
    {
        Read(parameters, node: "");
        return Task.FromResult<IReadOnlyList<ParameterProblem>>([]);
    }

    public async Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        if (AgentTest.ActionOf(operation) is { } tested)
        {
            return tested == "monitor" ? await TestAsync(operation, cancellationToken) : Untestable(tested);
        }

        var resource = operation.Resource;
        if (operation.Action == ResourceAction.Stop)
        {
            results.Remove(resource);
            return Stopped(resource, Outcome.Ok);
        }

        if (operation.Action is not (ResourceAction.Start or ResourceAction.Monitor or ResourceAction.Reload))
        {
            throw Unsupported(operation);
        }

        var result = CheckResult.Parse(results.Find(resource));
        if (result is null && operation.Action != ResourceAction.Start)
        {
            return Stopped(resource, Outcome.NotRunning);
        }

        var settings = Read(operation.Parameters, operation.Node);
        if (result is not null && !operation.IsRecurring())
        {
            return Started(resource, result, settings);
        }

        var run = await RunAsync(settings, operation.Timeout * ShareOfOperation, cancellationToken);
        run = new(ShellCommand.WithoutOutput(run.Failure)) { Definition = DefinitionOf(operation) };
        var next = result?.After(run, settings.Rise, settings.Fall) ?? run;
        if (next != result)
        {
            results.Write(resource, next.ToNote());
        }

        return Started(resource, next, settings);
    }

    private static string DefinitionOf(ResourceOperation operation)
    {
        var text = string.Join('\0', operation.Parameters.Values
            .Where(one => one.Key is not ("rise" or "fall" or "quiet"))
            .Select(one => $"{one.Key}={one.Value}").Order(StringComparer.Ordinal));
        return Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
    }

    private static ResourceResult Stopped(string resource, Outcome outcome) => new(outcome, ResourceState.Stopped)
    {
        Attributes = [new() { Name = resource }, ResourceProblem.Attribute(resource, null)],
    };

    private static ResourceResult Started(string resource, CheckResult result, Settings settings)
    {
        var problem = result.Passes || (settings.IsQuiet && result.Fails) ? null : ProblemOf(resource, result);
        return new(Outcome.Ok, ResourceState.Started)
        {
            Attributes =
            [
                new() { Name = resource, Value = result.Passes ? "1" : result.Fails ? "0" : "" },
                ResourceProblem.Attribute(resource, problem),
            ],
        };
    }

    private static ResourceProblem ProblemOf(string resource, CheckResult result) => result.IsBroken
        ? new(
            "MK-CHECK-FAILED", $"{resource} has failed since it was edited: {result.Failure?.TrimEnd('.')}.",
            $"Correct the check or the host. The failure does not count before 'mkctl restart {resource}'.")
        : new(
            "MK-CHECK-FAILED", $"{resource} fails: {result.Failure?.TrimEnd('.')}.",
            $"Repair what it checks on that host; 'mkctl agent test {resource} monitor' shows its output.");

    // The run counts towards neither rise nor fall.
    private async Task<ResourceResult> TestAsync(ResourceOperation operation, CancellationToken ct)
    {
        var run = await RunAsync(Read(operation.Parameters, operation.Node), operation.Timeout * ShareOfOperation, ct);
        return Tested(run.Passes, run.Passes ? "monitor: the check passes" : $"monitor: {run.Failure}");
    }

    private async Task<CheckResult> RunAsync(Settings settings, TimeSpan available, CancellationToken ct)
    {
        var limit = settings.Timeout < available ? settings.Timeout : available;
        using var timer = new CancellationTokenSource(limit, time);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(timer.Token, ct);
        string? failure;
        try
        {
            failure = await settings.Run(deadline.Token);
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            var setting = limit < settings.Timeout ? "half of the timeout in spec.operations" : "the parameter timeout";
            failure = $"it took longer than {AgentDuration.Format(limit)} ({setting})";
        }
        catch (CommandNotRunException e)
        {
            return new(e.Message);
        }

        if (settings.IsInverted)
        {
            return new(failure is null ? "it has succeeded, and the check is inverted" : null);
        }

        return new(failure);
    }

    private Settings Read(AgentParameters parameters, string node)
    {
        var reader = new ParameterReader(parameters, node);
        return new(
            check.Prepare(reader, parameters),
            reader.Number("rise", 1, RunsMax) ?? 1,
            reader.Number("fall", 1, RunsMax) ?? 1,
            reader.Duration("timeout", TimeSpan.FromMilliseconds(100), TimeSpan.FromDays(1)) ?? TimeSpan.FromSeconds(5),
            reader.Flag("invert") ?? false,
            reader.Flag("quiet") ?? false);
    }

    private sealed record Settings(CheckRun Run, long Rise, long Fall, TimeSpan Timeout, bool IsInverted, bool IsQuiet);
}
