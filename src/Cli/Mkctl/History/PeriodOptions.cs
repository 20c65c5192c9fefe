using System.CommandLine;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.History;

/// <summary>The options that say which time a command is about.</summary>
internal sealed class PeriodOptions(string defaultSince)
{
    private readonly Option<string> _since = new("--since")
    {
        Description =
            $"Start of the period: 02:00, yesterday 22:00, 2026-12-19 03:12, 2h ago, 3d. Default: {defaultSince}.",
        HelpName = "TIME",
    };

    private readonly Option<string> _until = new("--until")
    {
        Description = "End of the period. A time of day means its first occurrence after --since. Default: now.",
        HelpName = "TIME",
    };

    /// <summary>Adds the options to a command.</summary>
    public void AddTo(Command command)
    {
        command.Add(_since);
        command.Add(_until);
    }

    /// <summary>Returns whether the user names a time.</summary>
    public bool AreGiven(CommandSession session) => (session.Value(_since) ?? session.Value(_until)) is not null;

    /// <summary>Begins a request about that time.</summary>
    /// <exception cref="CommandFailure">An option is no moment.</exception>
    public ListHistoryRequest Request(CommandSession session)
    {
        var moments = new MomentText(session.Terminal.Time);
        var since = moments.Read("--since", session.Value(_since) ?? defaultSince);
        var request = new ListHistoryRequest { Since = since.ToTimestamp() };
        if (session.Value(_until) is not { } text)
        {
            return request;
        }

        var until = moments.Read("--until", text, after: since);
        request.Until = until > since
            ? until.ToTimestamp()
            : throw CommandFailure.Usage("--until", text, "a time after --since");
        return request;
    }
}
