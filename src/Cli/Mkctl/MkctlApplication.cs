using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Help;
using Microkernel.Cli.History;
using Microkernel.Cli.Terminals;
using Microkernel.Model;
using Microkernel.Security.Tls;

namespace Microkernel.Cli;

/// <summary>The program: parses, runs one command, turns failures into messages and exit codes.</summary>
internal static class MkctlApplication
{
    // EPIPE of errno(3).
    private const int BrokenPipe = 32;

    /// <summary>Runs one command line.</summary>
    /// <param name="arguments">The arguments after the name of the program.</param>
    /// <param name="terminal">Everything around it.</param>
    /// <param name="cancellation">Ends it as Ctrl-C does.</param>
    /// <returns>One of <see cref="ExitCodes"/>.</returns>
    public static Task<int> RunAsync(
        IReadOnlyList<string> arguments, Terminal terminal, CancellationToken cancellation = default)
    {
        var root = CommandTree.Create(new CommandEnvironment(terminal, new GlobalOptions()));
        return RunAsync(Parse(root, arguments, terminal), arguments, terminal, cancellation);
    }

    /// <summary>Returns null for what the full program answers: its own commands, help, and every mistake.</summary>
    public static ParseResult? ParseThin(IReadOnlyList<string> arguments, Terminal terminal)
    {
        var root = CommandTree.CreateThin(new CommandEnvironment(terminal, new GlobalOptions()));
        var parsed = Parse(root, arguments, terminal);
        var runsCommand = parsed.CommandResult.Command is ClusterCommand command && parsed.Action == command.Action;
        return runsCommand && !UsageErrors.AreIn(parsed) ? parsed : null;
    }

    /// <summary>Only a web service needs the host's authorities, as in 'drill --probe https://HOST/'.</summary>
    public static void SkipUnneededAuthorities(IEnumerable<string> arguments)
    {
        if (!arguments.Any(argument => argument.Contains("https://", StringComparison.OrdinalIgnoreCase)))
        {
            SystemAuthorities.Ignore();
        }
    }

    /// <summary>Runs a command line that has been parsed.</summary>
    public static async Task<int> RunAsync(
        ParseResult parsed, IReadOnlyList<string> arguments, Terminal terminal, CancellationToken cancellation)
    {
        var color = !arguments.Contains("--no-color") && terminal.AllowsColor;
        try
        {
            if (UsageErrors.AreIn(parsed) && parsed.Action is not HelpWithExamples)
            {
                return UsageErrors.IsIncomplete(parsed)
                    ? ShowHelp(parsed.RootCommandResult.Command, arguments, terminal)
                    : throw UsageErrors.Of(parsed);
            }

            if (arguments.Any(argument => argument.Contains(InputValues.Undecodable, StringComparison.Ordinal)))
            {
                throw new BadInputException("an argument", "Not UTF-8 text: convert it with iconv");
            }

            return await parsed.InvokeAsync(
                new InvocationConfiguration
                {
                    Output = terminal.Out,
                    Error = terminal.Error,
                    EnableDefaultExceptionHandler = false,
                    ProcessTerminationTimeout = TimeSpan.FromSeconds(2),
                },
                cancellation);
        }
        catch (CommandFailure e)
        {
            var next = e.Next ?? (e.ExitCode == ExitCodes.Usage ? UsageErrors.HelpOf(parsed) : NextStep.Of(e.ExitCode));
            FailureWriter.Write(terminal, color, new CommandFailure(e.ExitCode, e.Message, next, e.Details));
            return e.ExitCode;
        }
        catch (BadInputException e)
        {
            FailureWriter.Write(terminal, color, new CommandFailure(
                ExitCodes.Usage, $"{e.Message}.", "Correct the input, and run the command again."));
            return ExitCodes.Usage;
        }
        catch (OperationCanceledException)
        {
            return ExitCodes.Interrupted;
        }
        catch (IOException e) when (e.HResult == BrokenPipe)
        {
            // The reader of the output has enough, as 'head'.
            return ExitCodes.Ok;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            FailureWriter.Write(terminal, color, new CommandFailure(
                ExitCodes.Failed, e.Message,
                "Check the path, your permissions there and the free space, then repeat."));
            return ExitCodes.Failed;
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // A fault of this program is told in a line; aborting would leave a core dump for it.
            FailureWriter.Write(terminal, color, new CommandFailure(
                ExitCodes.Failed, $"mkctl itself failed: {e.GetType().Name}: {e.Message}",
                "'mkctl status' shows whether anything was changed. Please report it, with the command that you typed."));
            return ExitCodes.Failed;
        }
    }

    // Texts that begin with '@' are texts here, not files of arguments.
    private static ParseResult Parse(Command root, IReadOnlyList<string> arguments, Terminal terminal) => root.Parse(
        new MomentText(terminal.Time).JoinWords(arguments),
        new ParserConfiguration { ResponseFileTokenReplacer = null });

    private static int ShowHelp(Command root, IReadOnlyList<string> arguments, Terminal terminal)
    {
        root.Parse([.. arguments, "--help"]).Invoke(new InvocationConfiguration { Output = terminal.Error });
        return ExitCodes.Usage;
    }
}
