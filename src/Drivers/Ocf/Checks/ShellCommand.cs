using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>An operator's command line.</summary>
/// <param name="text">What the shell runs.</param>
/// <param name="user">USER or USER:GROUP, where USER may list several; null for the driver's own.</param>
/// <param name="given">The resource's parameters. If any is a secret, the command's output is not shown.</param>
internal sealed class ShellCommand(string text, string? user, AgentParameters given)
{
    private const int NotExecutable = 126, NotFound = 127;

    // runuser would open a session of PAM, which logs two lines for each run.
    private const string AsUser = """
        IFS=,
        for user in $1; do group=$(id -g -- "$user" 2>/dev/null) && break; done
        exec setpriv --reuid="$user" --regid="${2:-$group}" --init-groups --reset-env \
            env PATH="$PATH" LANG="$LANG" LC_ALL="$LC_ALL" sh
        """;

    public static string Quoted(string word) => $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    /// <summary>Returns the part of a failure that every role may read.</summary>
    public static string? WithoutOutput(string? failure) => failure?.Split('\n')[0];

    /// <summary>Runs it, and returns why it has failed, with its output from the second line on; else null.</summary>
    /// <exception cref="OperationCanceledException">Its time was up, and it was killed.</exception>
    /// <exception cref="CommandNotRunException">It could not be started.</exception>
    public Task<string?> RunAsync(CancellationToken deadline)
    {
        // It is not recorded as a program of the action. One that hangs in the kernel would then fail the resource's
        // stop, for which the host is fenced.
        using (ExecutionContext.SuppressFlow())
        {
            return Task.Run(() => RunUnrecordedAsync(deadline), CancellationToken.None);
        }
    }

    private async Task<string?> RunUnrecordedAsync(CancellationToken deadline)
    {
        var run = new ToolRun
        {
            Path = "/usr/bin/env",
            Arguments = user is null ? ["sh"] : ["sh", "-c", AsUser, "sh", .. user.Split(':', 2)],
            // It is on no command line, where pgrep -f would find itself.
            Input = $"{{ {text}\n}} </dev/null\n",
        };
        try
        {
            var result = await Tool.RunAsync(run, deadline);
            if (result.TimedOut)
            {
                throw new OperationCanceledException(deadline);
            }

            var lacksUser = result.ExitCode == 1 && result.Output.StartsWith("setpriv:", StringComparison.Ordinal);
            if (lacksUser || result.ExitCode is NotExecutable or NotFound)
            {
                throw new CommandNotRunException(Describe("could not be run", result));
            }

            return result.ExitCode == 0 ? null : Describe(result.Ending, result);
        }
        catch (ToolStartException e)
        {
            throw new CommandNotRunException(e.Message);
        }
    }

    private string Describe(string ending, ToolResult result) => given.SecretValues.Any()
        ? $"the command {ending}"
        // A bar separates a problem from its remedy.
        : $"{PrintableText.Of(result.Explain($"the command {ending}").Split('|')[0])}\n{result.Output}".TrimEnd();
}
