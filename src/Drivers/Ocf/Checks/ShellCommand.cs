using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>An operator's command line.</summary>
/// <param name="text">What the shell runs.</param>
/// <param name="user">USER or USER:GROUP; null for the driver's own.</param>
/// <param name="given">The resource's parameters. If any is a secret, the command's output is not shown.</param>
internal sealed class ShellCommand(string text, string? user, AgentParameters given)
{
    private const int ShownLengthMax = 200;
    private const int NotExecutable = 126, NotFound = 127;

    // runuser would open a session of PAM, which logs two lines for each run.
    private const string AsUser = """
        exec setpriv --reuid="$1" --regid="${2:-$(id -g -- "$1" 2>/dev/null)}" --init-groups --reset-env \
            env PATH="$PATH" LANG="$LANG" LC_ALL="$LC_ALL" sh
        """;

    public static string Quoted(string word) => $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    /// <summary>Runs it, and returns why it has failed; null if it has succeeded.</summary>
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
                throw new CommandNotRunException($"the command could not be run{LastLine(result)}");
            }

            return result.ExitCode == 0 ? null : $"the command {result.Ending}{LastLine(result)}";
        }
        catch (ToolStartException e)
        {
            throw new CommandNotRunException(e.Message);
        }
    }

    private string LastLine(ToolResult result)
    {
        // A bar separates a problem from its remedy, and the message of a Nagios plugin from its figures.
        var line = PrintableText.Of(result.LastLine.Split('|')[0].Trim());
        var isShown = line.Length > 0 && !given.SecretValues.Any();
        return isShown ? $" ({string.Concat(line.EnumerateRunes().Take(ShownLengthMax))})" : "";
    }
}
