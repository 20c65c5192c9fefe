using System.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.CommandLine;

/// <summary>The option of commands whose answer comes before what they ask for is done.</summary>
internal sealed class WaitOption
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan DefaultPatience = TimeSpan.FromMinutes(10);

    private readonly Option<bool> _wait = new("--wait")
    {
        Description =
            "Wait until the request is complete or certain to fail. --timeout limits the wait, and defaults to 10m.",
    };

    /// <summary>Adds it to a command.</summary>
    public void AddTo(Command command) => command.Add(_wait);

    /// <summary>Returns whether the user wants to wait.</summary>
    public bool IsGiven(CommandSession session) => session.Value(_wait);

    /// <summary>Reads the status; null while no server answers, as while a leader is elected.</summary>
    public static async Task<GetStatusResponse?> TryStatusAsync(CommandSession session, CancellationToken cancellation)
    {
        try
        {
            return await session.Cluster.CallAsync(
                (invoker, options) =>
                    new ClusterService.ClusterServiceClient(invoker).GetStatusAsync(new GetStatusRequest(), options),
                cancellation, isRead: true);
        }
        catch (CommandFailure e) when (
            e.ExitCode is ExitCodes.Unreachable or ExitCodes.Timeout && !cancellation.IsCancellationRequested)
        {
            return null;
        }
    }

    /// <summary>Waits until nothing is missing and nothing is on the move, and returns that status.</summary>
    /// <param name="session">The command's session.</param>
    /// <param name="doing">What is waited for, as "Moving web".</param>
    /// <param name="missing">What is missing; null for nothing.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="CommandFailure">It took too long; the message says what was missing last.</exception>
    public static async Task<GetStatusResponse> UntilAsync(
        CommandSession session, string doing, Func<GetStatusResponse, string?> missing, CancellationToken cancellation)
    {
        var time = session.Terminal.Time;
        var (begun, patience) = (time.GetTimestamp(), TimeoutOf(session));
        using var progress = new Progress(session, doing);
        var last = "no server answers";
        while (time.GetElapsedTime(begun) < patience)
        {
            if (await TryStatusAsync(session, cancellation) is { } status)
            {
                var (done, total) = (status.Transition?.Done ?? 0, status.Transition?.Total ?? 0);
                var running = status.Transition is null ? null : string.Join("; ", status.Transition.Running);
                if (missing(status) is { } still)
                {
                    last = still;
                }
                else if (running is null)
                {
                    return status;
                }

                progress.Show(string.IsNullOrEmpty(running) ? last : running, done, total);
            }

            await Task.Delay(LookInterval, time, cancellation);
        }

        throw TooLong(doing, patience, last, []);
    }

    /// <summary>Returns how long the user waits.</summary>
    public static TimeSpan TimeoutOf(CommandSession session) => session.GivenTimeout ?? DefaultPatience;

    /// <summary>Returns the failure of a wait that took too long.</summary>
    public static CommandFailure TooLong(
        string doing, TimeSpan patience, string missing, IReadOnlyList<string> obstacles) => new(
        ExitCodes.Timeout, $"{doing}: not done within {DurationText.Format(patience)}: {missing}.",
        "The cluster continues: follow it with 'mkctl status --watch'.", obstacles);
}
