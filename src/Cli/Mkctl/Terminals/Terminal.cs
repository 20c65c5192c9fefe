using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.Connection;
using Microkernel.Model;
using Microsoft.Win32.SafeHandles;

namespace Microkernel.Cli.Terminals;

/// <summary>Everything around the program that it reads from or writes to.</summary>
internal sealed class Terminal
{
    /// <summary>Columns that are assumed where there is no terminal, and the least that is laid out for.</summary>
    public const int DefaultWidth = 80;

    /// <summary>What messages call standard input.</summary>
    public const string InName = "stdin";

    private const int WidthMax = 200;
    private const int DefaultHeight = 24;
    private const int StandardOutput = 1, StandardError = 2;

    /// <summary>Gets standard input, which is read like a file.</summary>
    public required Stream In { get; init; }

    /// <summary>Gets standard output: results only.</summary>
    public required TextWriter Out { get; init; }

    /// <summary>Gets standard error: messages, progress, questions.</summary>
    public required TextWriter Error { get; init; }

    /// <summary>Gets whether a person can be asked.</summary>
    public bool InIsTerminal { get; init; }

    /// <summary>Gets whether results are shown to a person.</summary>
    public bool OutIsTerminal { get; init; }

    /// <summary>Gets whether messages are shown to a person.</summary>
    public bool ErrorIsTerminal { get; init; }

    /// <summary>Gets the columns of the screen, 40 to 200.</summary>
    public int Width { get; init; } = DefaultWidth;

    /// <summary>Gets the lines of the screen as they are now.</summary>
    public Func<int> Height { get; init; } = () => DefaultHeight;

    /// <summary>Gets what waits for the next key that is pressed; null where there is no keyboard.</summary>
    public Func<ConsoleKeyInfo>? ReadKey { get; init; }

    /// <summary>Gets whether a key has been pressed that <see cref="ReadKey"/> has yet to return.</summary>
    public Func<bool> HasKey { get; init; } = () => false;

    /// <summary>Gets variables of the environment by name; null for what is not set.</summary>
    public required Func<string, string?> Environment { get; init; }

    /// <summary>Gets the clock.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Gets where the core of this host listens, if it has one.</summary>
    public ServerAddress LocalCore { get; init; } = ServerAddress.Default;

    /// <summary>Gets whether colour may be used at all: see no-color.org.</summary>
    public bool AllowsColor => string.IsNullOrEmpty(Environment("NO_COLOR")) && Environment("TERM") != "dumb";

    /// <summary>Returns a moment in the user's time zone.</summary>
    public DateTimeOffset ToLocal(Timestamp moment) =>
        TimeZoneInfo.ConvertTime(moment.ToDateTimeOffset(), Time.LocalTimeZone);

    /// <summary>Reads one line from a person, or else all lines of standard input.</summary>
    /// <exception cref="BadInputException">The input is not text, or is too long.</exception>
    public string[] ReadLines() => InIsTerminal
        ? [InputText.ReadLine(In, InName, Limits.InputCharacters)]
        : InputText.ReadLines(In, InName, Limits.InputCharacters);

    /// <summary>Creates the terminal of this process.</summary>
    public static Terminal OfProcess() => new()
    {
        In = Console.OpenStandardInput(),
        Out = Output(),
        Error = IsOpen(StandardError) ? Console.Error : TextWriter.Null,
        InIsTerminal = !Console.IsInputRedirected,
        OutIsTerminal = !Console.IsOutputRedirected,
        ErrorIsTerminal = !Console.IsErrorRedirected,
        Width = Console.IsOutputRedirected ? DefaultWidth : WidthOfScreen(),
        Height = () => Console.IsOutputRedirected ? DefaultHeight : Console.WindowHeight,
        ReadKey = Console.IsInputRedirected ? null : () => Console.ReadKey(intercept: true),
        HasKey = () => Console.KeyAvailable,
        Environment = System.Environment.GetEnvironmentVariable,
    };

    /// <summary>
    /// Console.Out keeps writing when nobody reads any more, which <c>mkctl events --follow | head</c> would never
    /// end of; a stream on the pipe itself fails.
    /// </summary>
    private static TextWriter Output()
    {
        if (!IsOpen(StandardOutput))
        {
            return TextWriter.Null;
        }

        var pipe = Console.IsOutputRedirected
            ? new FileStream(new SafeFileHandle(StandardOutput, ownsHandle: false), FileAccess.Write, bufferSize: 0)
            : null;
        // On a file its position is the console's business: others may write to it too.
        return pipe is { CanSeek: false } ? new StreamWriter(pipe) { AutoFlush = true } : Console.Out;
    }

    /// <summary>
    /// Whether a descriptor can be written to. One that was closed when the program began, as by <c>2>&amp;-</c>,
    /// belongs by now to a file that the runtime reads.
    /// </summary>
    private static bool IsOpen(int descriptor)
    {
        const int AccessMode = 3, ReadOnly = 0;
        try
        {
            var flags = File.ReadLines($"/proc/self/fdinfo/{descriptor}")
                .First(line => line.StartsWith("flags:", StringComparison.Ordinal))["flags:".Length..].Trim();
            return (Convert.ToInt32(flags, fromBase: 8) & AccessMode) != ReadOnly;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidOperationException)
        {
            return !File.Exists("/proc/self/stat");
        }
    }

    private static int WidthOfScreen()
    {
        try
        {
            return Console.WindowWidth is > 0 and var width ? Math.Clamp(width, 40, WidthMax) : DefaultWidth;
        }
        catch (IOException)
        {
            return DefaultWidth;
        }
    }
}
