using System.CommandLine;
using System.Globalization;
using System.Xml;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Import;
using Microkernel.Replay;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary>The options of commands that work on a saved CIB, without any cluster.</summary>
internal sealed class CibInput
{
    private readonly Option<string> _cib = new("--cib", "-f")
    {
        Description =
            "A saved state: a Pacemaker CIB, a pe-input-N.bz2, a crm_report archive, the output of 'mkctl export "
            + "cib --with-status', or - for standard input. Default: the running cluster.",
        HelpName = "FILE",
    };

    private readonly Option<string[]> _nodeFail = new("--node-fail")
    {
        Description = "Assume that this node has failed; may be given several times.",
        HelpName = "NODE",
    };

    private readonly Option<string[]> _opFail = new("--op-fail")
    {
        Description = "Assume that this operation has failed; may be given several times.",
        HelpName = "RESOURCE:OPERATION@NODE",
    };

    private readonly Option<string> _time = new("--time")
    {
        Description =
            "Time at which to evaluate rules and failures, such as 2026-01-31T12:00:00Z. Default: the time in the "
            + "CIB, or else now.",
        HelpName = "TIME",
    };

    /// <summary>Adds the options to a command.</summary>
    public void AddTo(Command command)
    {
        command.Add(_cib);
        command.Add(_nodeFail);
        command.Add(_opFail);
        command.Add(_time);
    }

    /// <summary>Tells whether the running cluster is meant: no file was given.</summary>
    /// <exception cref="CommandFailure">An option is given that only a saved state can be played with.</exception>
    public bool IsOfCluster(CommandSession session)
    {
        if (session.Value(_cib) is not null)
        {
            return false;
        }

        return session.Value(_opFail) is { Length: > 0 } || session.Value(_time) is not null
            ? throw CommandFailure.Usage("--cib", "", "a file: --op-fail and --time need a saved state") : true;
    }

    /// <summary>Returns the question to the running cluster that the options come to.</summary>
    public GetPlanRequest Question(CommandSession session) => new() { LostNodes = { session.Value(_nodeFail) ?? [] } };

    /// <summary>Reads the file and does something with it.</summary>
    /// <exception cref="CommandFailure">The file or an option is wrong.</exception>
    public T Use<T>(CommandSession session, Func<string, CibSimulationOptions, T> use)
    {
        var text = Read(session);
        var options = new CibSimulationOptions
        {
            Now = TimeOf(session, text),
            FailedNodes = session.Value(_nodeFail) ?? [],
            FailedOperations = session.Value(_opFail) ?? [],
        };
        try
        {
            return use(text, options);
        }
        catch (XmlException e)
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"{session.Value(_cib)}:{SavedState.FindDamage(text) ?? $" {e.Message}"}");
        }
        catch (FormatException e)
        {
            throw new CommandFailure(ExitCodes.Refused, $"{session.Value(_cib)}: {e.Message}");
        }
    }

    private string Read(CommandSession session)
    {
        var file = session.Value(_cib)!;
        if (file != "-" && !File.Exists(file))
        {
            throw CommandFailure.Usage("--cib", file, "a file, or - for standard input");
        }

        try
        {
            using var stream = file == "-" ? session.Terminal.In : File.OpenRead(file);
            return SavedState.Read(stream);
        }
        catch (FormatException e)
        {
            throw new CommandFailure(ExitCodes.Refused, $"{file}: {e.Message}");
        }
    }

    private DateTimeOffset? TimeOf(CommandSession session, string cib)
    {
        if (session.Value(_time) is not { } text)
        {
            return cib.Contains("execution-date=", StringComparison.Ordinal) ? null : DateTimeOffset.UtcNow;
        }

        return DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
            ? time : throw CommandFailure.Usage("--time", text, "a time such as 2026-01-31T12:00:00Z");
    }
}
