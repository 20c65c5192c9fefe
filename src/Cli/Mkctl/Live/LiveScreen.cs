using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;
using Microkernel.Cli.Terminals;

namespace Microkernel.Cli.Live;

/// <summary>
/// The whole screen of a terminal, with keys to scroll and to end it; the shell's own screen is back afterwards. Where
/// there is no terminal it writes each picture that differs from the last.
/// </summary>
internal sealed class LiveScreen : IDisposable
{
    // xterm's control sequences: its alternate screen, no cursor, no wrapping of long lines; and all that back.
    private const string Begin = "\e[?1049h\e[?25l\e[?7l", End = "\e[?7h\e[?25h\e[?1049l";
    private const string Home = "\e[H", ClearRight = "\e[K", ClearBelow = "\e[J";

    private readonly Terminal _terminal;
    private readonly TerminalStyle _style;
    private readonly Lock _lock = new();
    private string[] _lines = [];
    private string _trouble = string.Empty;
    private int _top;
    private bool _isClosed;

    private LiveScreen(Terminal terminal, TerminalStyle style) => (_terminal, _style) = (terminal, style);

    /// <summary>Takes the screen over.</summary>
    /// <param name="session">Says where and in which colours.</param>
    /// <param name="quit">Called when the user has enough.</param>
    public static LiveScreen Open(CommandSession session, Action quit)
    {
        var screen = new LiveScreen(session.Terminal, session.Style);
        if (!session.Terminal.OutIsTerminal)
        {
            return screen;
        }

        session.Terminal.Out.Write(Begin);
        if (session.Terminal.ReadKey is { } readKey)
        {
            new Thread(() => screen.ReadKeys(readKey, quit)) { IsBackground = true, Name = "keys" }.Start();
        }

        return screen;
    }

    /// <summary>Shows a text from its top, or from where the user has scrolled to.</summary>
    /// <param name="text">The text, with its colours.</param>
    /// <param name="trouble">Why it is old; empty when it is not.</param>
    public void Show(string text, string trouble)
    {
        lock (_lock)
        {
            var lines = text.TrimEnd('\n').Split('\n');
            if (_terminal.OutIsTerminal)
            {
                (_lines, _trouble) = (lines, trouble);
                Draw();
            }
            else if (!lines.SequenceEqual(_lines))
            {
                _lines = lines;
                _terminal.Out.Write(text);
                _terminal.Out.Flush();
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_lock)
        {
            _isClosed = true;
            if (_terminal.OutIsTerminal)
            {
                _terminal.Out.Write(End);
                _terminal.Out.Flush();
            }
        }
    }

    private void Draw()
    {
        if (_isClosed)
        {
            return;
        }

        // The last line of the screen says what the keys do.
        var height = Math.Max(1, _terminal.Height() - 1);
        _top = Math.Clamp(_top, 0, Math.Max(0, _lines.Length - height));
        var shown = _lines.Skip(_top).Take(height).Select(line => line + ClearRight);
        var below = _lines.Length - height - _top;
        var more = below > 0 ? $", {below} more lines below" : string.Empty;
        var foot = _trouble.Length > 0
            ? _style.Paint(_trouble, Tone.Bad)
            : _style.Paint($"q quits, arrows scroll{more}", Tone.Faint);
        _terminal.Out.Write(Home + string.Join("\r\n", shown) + ClearBelow + $"\e[{height + 1};1H" + foot + ClearRight);
        _terminal.Out.Flush();
    }

    private void ReadKeys(Func<ConsoleKeyInfo> read, Action quit)
    {
        while (true)
        {
            var key = read();
            if (key.Key is ConsoleKey.Q or ConsoleKey.Escape)
            {
                quit();
                return;
            }

            lock (_lock)
            {
                var page = Math.Max(1, _terminal.Height() - 2);
                _top = key.Key switch
                {
                    ConsoleKey.DownArrow or ConsoleKey.J => _top + 1,
                    ConsoleKey.UpArrow or ConsoleKey.K => _top - 1,
                    ConsoleKey.PageDown or ConsoleKey.Spacebar => _top + page,
                    ConsoleKey.PageUp => _top - page,
                    ConsoleKey.Home => 0,
                    ConsoleKey.End => int.MaxValue,
                    _ => _top,
                };
                Draw();
            }
        }
    }
}
