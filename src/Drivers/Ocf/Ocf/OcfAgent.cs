using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>One OCF agent: a program that takes an action as its argument and all else from its environment.</summary>
internal sealed class OcfAgent(
    string name, string provider, string type, string path, string root, ClusterFolder cluster,
    AgentMetadataCache metadata, FailureWatch watch) : IResourceAgent
{
    /// <summary>How long an agent may take to tell about itself, and to validate parameters.</summary>
    private static readonly TimeSpan QuestionTimeout = TimeSpan.FromMinutes(1);

    private readonly OcfEnvironment _environment = new(root, provider, type, cluster);

    public string Name => name;

    public bool TypesAreHints => true;

    public async ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) =>
        await metadata.GetAsync(path, AskMetadataAsync, cancellationToken);

    public Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken) =>
        watch.RunAsync(
            operation, () => ActAsync(operation, cancellationToken),
            start: () => ActAsync(StartOf(operation), cancellationToken));

    private static ResourceOperation StartOf(ResourceOperation monitor) => new()
    {
        OperationId = monitor.OperationId,
        Resource = monitor.Resource,
        Agent = monitor.Agent,
        Action = ResourceAction.Start,
        Parameters = monitor.Parameters,
        Meta = new Dictionary<string, string>(monitor.Meta) { ["interval"] = "0" },
        Timeout = monitor.Timeout,
        Node = monitor.Node,
        Nodes = monitor.Nodes,
    };

    private async Task<ResourceResult> ActAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        var tested = AgentTest.ActionOf(operation);
        var action = tested ?? (operation.Action == ResourceAction.Reload
            ? await ReloadActionAsync(operation, cancellationToken)
            : OcfAction.NameOf(operation.Action));
        if (action is null)
        {
            return new ResourceResult(
                Outcome.FailedHere, ResourceState.Unspecified, $"{name} has no reload action");
        }

        var began = cluster.Attributes.Now;
        var hungUp = LoginsOnMount.HangUp(operation);
        ToolResult result;
        try
        {
            cluster.Write(operation);
            var command = cluster.Copies.CommandOf(path);
            var environment = _environment.Of(operation, action);
            if (tested is not null && operation.Meta.GetValueOrDefault("trace") != "false")
            {
                AgentTest.AddTrace(environment);
            }

            using var scores = HeldScores.Begin(operation, cluster.Root, environment);
            result = await Tool.RunAsync(
                new ToolRun
                {
                    Path = command[0],
                    Arguments = [.. command[1..], action],
                    Environment = environment,
                    Tag = ResourceMark.For(operation),
                    Secrets = operation.Parameters.SecretValues,
                },
                cancellationToken);
            if (scores is not null && !result.TimedOut)
            {
                await scores.ReleaseAsync(cancellationToken);
            }
        }
        catch (ToolStartException e)
        {
            return new ResourceResult(Outcome.FailedHere, e.StateFor(operation.Action), e.Message);
        }
        if (tested is not null)
        {
            return AgentTest.Report(tested, result);
        }

        if (operation.Action is ResourceAction.Start or ResourceAction.Monitor && result.ExitCode == OcfExitCode.Success
            && ServiceAddress.Of(name, operation.Parameters) is { } address)
        {
            NetworkdOverride.Write(address);
        }

        var judged = Judge(operation, CrashedPrimary.Judge(type, operation, OcfOutcome.Of(operation, result)));
        judged = await PodmanContainer.JudgeAsync(type, operation, judged, cancellationToken);
        return judged with
        {
            Reason = judged.Reason.Length > 0 ? judged.Reason : hungUp,
            Attributes = cluster.Attributes.Since(began),
            Utilization = cluster.NeedsOf(operation.Resource),
        };
    }

    public async Task<IReadOnlyList<ParameterProblem>> ValidateAsync(
        AgentParameters parameters, IReadOnlyDictionary<string, string> meta, CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(QuestionTimeout);
        try
        {
            var result = await Tool.RunAsync(
                new ToolRun
                {
                    Path = path,
                    Arguments = ["validate-all"],
                    Environment = _environment.OfValidation(parameters, meta),
                    Secrets = parameters.SecretValues,
                },
                limit.Token);
            // Optional in the specification: an agent that has no such action has nothing to say.
            return result.ExitCode is OcfExitCode.Success or OcfExitCode.Unimplemented && !result.TimedOut
                ? []
                : [new ParameterProblem
                {
                    Message = OcfOutcome.Reason(result) + (result is { StatedReason: "", Output: not "" }
                        ? "; 'mkctl agent test' shows what validate-all prints"
                        : ""),
                    Everywhere = result.ExitCode == OcfExitCode.Configured,
                }];
        }
        catch (ToolStartException e)
        {
            return [new ParameterProblem { Message = e.Message }];
        }
    }

    /// <summary>An agent that wants its resource off this node gets a monitor that fails here, and only here.</summary>
    private ResourceResult Judge(ResourceOperation operation, ResourceResult result)
    {
        if (operation.Action == ResourceAction.Stop && result.Outcome == Outcome.Ok)
        {
            cluster.ForgetBan(operation.Resource);
        }

        return operation.Action == ResourceAction.Monitor && result.Outcome == Outcome.Ok &&
            cluster.IsBanned(operation.Resource)
            ? result with
            {
                Outcome = Outcome.FailedHere,
                State = ResourceState.Failed,
                Reason = "its agent banned it from this node (crm_resource --ban)",
            }
            : result;
    }

    /// <summary>
    /// Finds what OCF 1.1 calls reload-agent, or the older reload, which in its presence reloads the service.
    /// </summary>
    private async Task<string?> ReloadActionAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        try
        {
            var actions = (await DescribeAsync(cancellationToken)).Actions.Select(action => action.Name).ToHashSet();
            string[] wanted = operation.Meta.ContainsKey("reload") ? ["reload"] : ["reload-agent", "reload"];
            return Array.Find(wanted, actions.Contains);
        }
        catch (AgentMetadataException)
        {
            return null;
        }
    }

    private async Task<Agent> AskMetadataAsync()
    {
        using var limit = new CancellationTokenSource(QuestionTimeout);
        ToolResult result;
        try
        {
            result = await Tool.RunAsync(
                new ToolRun
                {
                    Path = path,
                    Arguments = ["meta-data"],
                    Environment = _environment.OfMetadata(),
                    SeparateOutput = true,
                },
                limit.Token);
        }
        catch (ToolStartException e)
        {
            throw new AgentMetadataException(e.Message, e);
        }
        if (result.TimedOut || result.StandardOutput.Length == 0)
        {
            throw new AgentMetadataException(result.Explain($"{path} meta-data {result.Ending}"));
        }

        // Some agents print their metadata and exit with an error where their program is not installed.
        var agent = AgentMetadata.Parse(name, result.StandardOutput);
        agent.Traits = OcfAgentTraits.All.GetValueOrDefault(name) ?? ScriptIdentity.OfOcfAgent(agent, path);
        return agent;
    }
}
