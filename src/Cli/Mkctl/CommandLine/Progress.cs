using System.Globalization;
using Microkernel.Cli.Output;

namespace Microkernel.Cli.CommandLine;

/// <summary>
/// One line, on the terminal behind standard error, that tells how far something is once it takes long.
/// </summary>
internal sealed class Progress : IDisposable
{
    private const string ClearLine = "\r\e[K";
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    private readonly CommandSession _session;
    private readonly string _doing;
    private readonly long _begun;
    private bool _isShown;

    /// <summary>
    /// Begins; nothing is shown before a second has passed, and nothing ever where there is no terminal.
    /// </summary>
    /// <param name="session">The command's session.</param>
    /// <param name="doing">What is done, as "Fencing vapp2".</param>
    public Progress(CommandSession session, string doing)
    {
        (_session, _doing) = (session, doing);
        _begun = session.Terminal.Time.GetTimestamp();
    }

    private bool IsWanted => _session is { IsLive: false, Terminal.ErrorIsTerminal: true }
        && _session.Terminal.Environment("TERM") != "dumb";

    /// <summary>Waits for work and counts the seconds.</summary>
    public static async Task<T> ShowAsync<T>(CommandSession session, string doing, Task<T> work)
    {
        using var progress = new Progress(session, doing);
        while (progress.IsWanted && !work.IsCompleted)
        {
            Task patience = work.WaitAsync(Patience, session.Terminal.Time);
            await patience.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!work.IsCompleted)
            {
                progress.Show("Ctrl-C stops waiting");
            }
        }

        return await work;
    }

    /// <summary>Shows how far it is.</summary>
    /// <param name="now">What is being done at this moment.</param>
    /// <param name="done">Steps done.</param>
    /// <param name="total">Steps in all; 0 where that is not known.</param>
    public void Show(string now, uint done = 0, uint total = 0)
    {
        var terminal = _session.Terminal;
        var passed = terminal.Time.GetElapsedTime(_begun);
        if (!IsWanted || passed < Patience)
        {
            return;
        }

        var bar = total == 0 ? string.Empty : $"{ProgressBar.Of(done, total)} {done} of {total}, ";
        var line = SafeText.Line(string.Create(
            CultureInfo.InvariantCulture, $"{_doing} … {bar}{passed.TotalSeconds:0} s ({now})"));
        terminal.Error.Write(ClearLine + (line.Length < terminal.Width ? line : line[..(terminal.Width - 2)] + "…"));
        _isShown = true;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        if (_isShown)
        {
            _session.Terminal.Error.Write(ClearLine);
        }
    }
}
