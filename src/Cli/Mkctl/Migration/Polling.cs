using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Model;

namespace Microkernel.Cli.Migration;

/// <summary>Waits for what only a question shows.</summary>
internal static class Polling
{
    /// <summary>Asks until nothing is missing, for as long as the user waits.</summary>
    /// <exception cref="CommandFailure">It took too long; the message says what was missing last.</exception>
    public static async Task UntilAsync(
        CommandSession session, string doing, TimeSpan interval, Func<Task<string?>> missing,
        CancellationToken cancellation)
    {
        var time = session.Terminal.Time;
        var (began, patience) = (time.GetTimestamp(), WaitOption.TimeoutOf(session));
        using var progress = new Progress(session, doing);
        while (await missing() is { } still)
        {
            if (time.GetElapsedTime(began) > patience)
            {
                throw new CommandFailure(
                    ExitCodes.Timeout, $"{doing}: not done within {DurationText.Format(patience)}: {still}.");
            }

            progress.Show(still);
            await Task.Delay(interval, time, cancellation);
        }
    }
}
