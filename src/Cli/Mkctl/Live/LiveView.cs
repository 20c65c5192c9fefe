using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;

namespace Microkernel.Cli.Live;

/// <summary>Runs a command that reads again and again and shows what it prints.</summary>
internal static class LiveView
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>Goes on until the user has enough; answers the last exit code.</summary>
    /// <param name="session">The command's session; its output is taken over.</param>
    /// <param name="show">Runs the command once.</param>
    /// <param name="cancellation">Ends it.</param>
    public static async Task<int> RunAsync(CommandSession session, Func<Task<int>> show, CancellationToken cancellation)
    {
        // The first run fails as it would without watching: a wrong name is not waited for.
        using var text = new StringWriter();
        session.Redirect(text);
        var exitCode = await show();
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        using var screen = LiveScreen.Open(session, ended.Cancel);
        var trouble = string.Empty;
        try
        {
            while (true)
            {
                screen.Show(text.ToString(), trouble);
                await Task.Delay(Interval, session.Terminal.Time, ended.Token);
                (exitCode, trouble) = await TryAsync(show, text, exitCode);
            }
        }
        catch (OperationCanceledException)
        {
            // That is how watching ends.
            return exitCode;
        }
    }

    /// <summary>Keeps the last picture, and says so, while no server answers.</summary>
    private static async Task<(int ExitCode, string Trouble)> TryAsync(
        Func<Task<int>> show, StringWriter text, int last)
    {
        var picture = text.ToString();
        text.GetStringBuilder().Clear();
        try
        {
            return (await show(), string.Empty);
        }
        catch (CommandFailure e)
        {
            text.GetStringBuilder().Clear().Append(picture);
            return (last, SafeText.Line($"old: {e.Message} {string.Join("; ", e.Details)}"));
        }
    }
}
