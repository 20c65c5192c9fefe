using System.Text;
using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>
/// A program of the host that an agent works with. Whatever keeps it from its work becomes a
/// <see cref="ResourceActionException"/> with the program's own last words.
/// </summary>
/// <param name="name">The program, as "iscsiadm"; looked for where the host has its programs.</param>
/// <param name="package">Package that has it, for the message when it is missing.</param>
/// <param name="timeout">How long one run may take; its process group is killed then.</param>
public sealed class HostTool(string name, string package, TimeSpan timeout)
{
    /// <summary>Lines of a program's last words that are shown: many say the cause before the last.</summary>
    private const int WordsLinesMax = 3;

    /// <summary>Kills its own process group once the program or the process "$0" has ended.</summary>
    private const string Leash = """
        (while kill -0 "$0" && kill -0 $$; do sleep 1; done; kill -KILL 0) >/dev/null 2>&1 &
        exec "$@"
        """;

    /// <summary>The program's name.</summary>
    public string Name => name;

    /// <summary>Values that are masked in its last words.</summary>
    public IEnumerable<string> Secrets { get; init; } = [];

    /// <summary>Whether it is killed when the driver ends, however that happens, instead of running on.</summary>
    public bool EndsWithDriver { get; init; }

    /// <summary>Most bytes of standard output that are read.</summary>
    public int OutputBytesMax { get; init; } = ToolRun.StandardOutputBytesMax;

    /// <summary>What is missing for it to run, for people; null when it is there.</summary>
    public string? Problem =>
        ToolEnvironment.Find(name) is null ? $"{name} is not installed: install {package}" : null;

    /// <summary>Runs it; gives its standard output when it succeeded.</summary>
    /// <exception cref="ResourceActionException">
    /// It could not run, failed, hung, or wrote more than is read.
    /// </exception>
    public async Task<string> RunAsync(CancellationToken deadline, params IReadOnlyList<string> arguments)
    {
        var result = await TryRunAsync(deadline, arguments);
        return result is { ExitCode: 0, TimedOut: false } ? result.StandardOutput : throw Failure(result, arguments);
    }

    /// <summary>Runs it and leaves it to the caller what its exit code means.</summary>
    /// <exception cref="ResourceActionException">It could not run, hung, or wrote more than is read.</exception>
    public async Task<ToolResult> TryRunAsync(CancellationToken deadline, params IReadOnlyList<string> arguments)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(deadline);
        limit.CancelAfter(timeout);
        var path = ToolEnvironment.Find(name)
            ?? throw new ResourceActionException(Outcome.FailedHere, Problem!) { NotInstalled = true };
        ToolResult result;
        try
        {
            result = await Tool.RunAsync(
                new ToolRun
                {
                    Path = EndsWithDriver ? "/bin/sh" : path,
                    Arguments = EndsWithDriver
                        ? ["-c", Leash, $"{Environment.ProcessId}", path, .. arguments]
                        : arguments,
                    SeparateOutput = true,
                    StandardOutputLimit = OutputBytesMax,
                    Secrets = Secrets,
                },
                limit.Token);
        }
        catch (ToolStartException e)
        {
            throw new ResourceActionException(Outcome.FailedHere, e.Message);
        }
        deadline.ThrowIfCancellationRequested();
        if (result.TimedOut || result.StandardOutputCut)
        {
            throw Failure(result, arguments);
        }

        return result;
    }

    /// <summary>Makes the error of a run that ended badly.</summary>
    /// <param name="result">How it ended.</param>
    /// <param name="arguments">What it was told.</param>
    /// <param name="outcome">Whether it may work if tried again, or elsewhere.</param>
    public ResourceActionException Failure(
        ToolResult result, IReadOnlyList<string> arguments, Outcome outcome = Outcome.Failed)
    {
        ArgumentNullException.ThrowIfNull(result);
        var reason = new StringBuilder($"{name} {string.Join(' ', arguments)} ");
        reason.Append(result switch
        {
            { TimedOut: true } => $"{result.Ending} ({AgentDuration.Format(timeout)})",
            { StandardOutputCut: true } => $"wrote more than {OutputBytesMax} bytes, its output is cut",
            _ => result.Ending,
        });
        var words = result.Output.Length > 0 ? result.Output : result.StandardOutput.Trim();
        if (words.Length > 0)
        {
            reason.Append(": ").AppendJoin("; ", words.Split('\n').TakeLast(WordsLinesMax));
        }

        return new ResourceActionException(new ResourceResult(outcome, ResourceState.Unspecified, reason.ToString())
        {
            ExitCode = result.ExitCode,
            Output = result.Output,
            WholeOutput = result.WholeOutput,
        });
    }
}
