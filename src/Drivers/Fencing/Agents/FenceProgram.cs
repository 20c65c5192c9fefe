using System.Collections.Concurrent;
using System.Text;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Fencing.Agents;

/// <summary>
/// Talks to one fence agent by the FenceAgentAPI: "name=value" lines on standard input, an exit code, and never a
/// secret on its command line.
/// </summary>
/// <param name="provenScripts">Agents without a description that were seen to tell actions apart, with the date of
/// their file then.</param>
internal sealed class FenceProgram(
    string name, string path, AgentMetadataCache metadata, ConcurrentDictionary<string, DateTime> provenScripts,
    AgentEnvironment environment, TimeProvider time)
{
    private static readonly TimeSpan MetadataTimeout = TimeSpan.FromSeconds(20);

    /// <summary>Above are programs that a signal ended.</summary>
    private const int ExitCodeMax = 127;

    /// <summary>The action is the operation's own; configurations of other clusters carry it as a parameter.</summary>
    private static readonly string[] ActionNames = ["action", "option"];

    /// <exception cref="AgentMetadataException">The agent does not tell.</exception>
    public async ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) =>
        await metadata.GetAsync(path, () => AskMetadataAsync(MetadataTimeout), cancellationToken);

    /// <summary>What follows from the agent's description; an agent that has none is taken for a power
    /// switch.</summary>
    /// <exception cref="AgentMetadataException">It did not come to an answer: it may be any kind.</exception>
    public async ValueTask<FenceTraits> TraitsAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var program = Path.GetFileName(path);
        try
        {
            return new FenceTraits(program, await DescribeForOperationAsync(timeout, cancellationToken));
        }
        catch (AgentMetadataException e) when (e.InnerException is not TimeoutException)
        {
            return new FenceTraits(program, new Agent())
            {
                Undescribed = e.Message,
                KnowsActions = KnownAgents.KnowsActions(program)
                    || provenScripts.GetValueOrDefault(path) == File.GetLastWriteTimeUtc(path),
            };
        }
    }

    /// <summary>Notes that the agent, as its file is now, has answered two actions differently.</summary>
    public void NoteThatItKnowsActions() => provenScripts[path] = File.GetLastWriteTimeUtc(path);

    /// <summary>Runs one action.</summary>
    /// <exception cref="ToolStartException">The agent cannot be started.</exception>
    /// <exception cref="AgentArgumentException">A parameter cannot be passed to an agent.</exception>
    public async Task<FenceReply> RunAsync(
        string action, IReadOnlyDictionary<string, string> parameters, IEnumerable<string> secrets,
        CancellationToken deadline)
    {
        secrets = [.. secrets, .. environment.Passed];
        var run = new ToolRun
        {
            Path = path,
            Input = Input(action, parameters),
            Environment = environment.Variables,
            SeparateOutput = true,
            Secrets = secrets,
        };
        return new FenceReply(await Tool.RunAsync(run, deadline), new SecretMask(secrets));
    }

    private string Input(string action, IReadOnlyDictionary<string, string> parameters)
    {
        var input = new StringBuilder().Append("action=").Append(action).Append('\n');
        foreach (var (name, value) in parameters.OrderBy(pair => pair.Key, StringComparer.Ordinal))
        {
            if (value.AsSpan().ContainsAny('\n', '\r'))
            {
                throw new AgentArgumentException(
                    $"parameters[\"{name}\"]", "expected one line: fence agents read one parameter per line");
            }

            if (!ActionNames.Contains(name)
                && !(action == "status" && KnownAgents.FalsifiesStatus(Path.GetFileName(path), name)))
            {
                input.Append(name).Append('=').Append(value).Append('\n');
            }
        }
        return input.ToString();
    }

    /// <summary>
    /// On an overloaded host the usual limit may never be enough, and nothing could be fenced. So the agent is asked
    /// again with the operation's timeout. An answer that is too late for this operation is kept for the next.
    /// </summary>
    private async Task<Agent> DescribeForOperationAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        try
        {
            return await DescribeAsync(cancellationToken);
        }
        catch (AgentMetadataException e) when (e.InnerException is TimeoutException)
        {
            return await metadata.GetAsync(path, () => AskMetadataAsync(timeout), cancellationToken);
        }
    }

    private async Task<Agent> AskMetadataAsync(TimeSpan timeout)
    {
        using var limit = new CancellationTokenSource(timeout, time);
        ToolResult result;
        try
        {
            result = await Tool.RunAsync(
                new ToolRun { Path = path, Input = "action=metadata\n", SeparateOutput = true }, limit.Token);
        }
        catch (ToolStartException e)
        {
            throw new AgentMetadataException(e.Message, e);
        }

        var reply = new FenceReply(result, new SecretMask([]));
        if (result.TimedOut || result.ExitCode is < 0 or > ExitCodeMax)
        {
            throw new AgentMetadataException(reply.Reason("metadata"), new TimeoutException());
        }

        if (result.ExitCode != 0)
        {
            throw new AgentMetadataException(reply.Reason("metadata"));
        }

        var agent = AgentMetadata.Parse(name, result.StandardOutput);
        agent.Traits = FenceAgentTraits.Of(name);
        if (AgentAdvice.On(name) is { } advice)
        {
            agent.Description = $"{agent.Description}\n\n{advice}".TrimStart();
        }

        return agent;
    }
}
