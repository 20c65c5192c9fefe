using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;

namespace Microkernel.Linux;

/// <summary>
/// Writes log entries for systemd's journal, which adds the time and the program: one line each, with the priority in
/// front as in sd-daemon(3).
/// </summary>
public sealed class JournalFormatter() : ConsoleFormatter(FormatName)
{
    /// <summary>Has the device and inode of the socket that leads to the journal (systemd.exec(5)).</summary>
    public const string StreamVariable = "JOURNAL_STREAM";

    private const string FormatName = "journal";

    /// <summary>Selects this format if the log's file descriptor leads to the journal.</summary>
    public static void UseIfConnected(ILoggingBuilder logging, int descriptor)
    {
        ArgumentNullException.ThrowIfNull(logging);
        // A program whose output was redirected inherits the variable too.
        if (Environment.GetEnvironmentVariable(StreamVariable)?.Split(':') is [_, var inode]
            && new FileInfo($"/proc/self/fd/{descriptor}").LinkTarget == $"socket:[{inode}]")
        {
            logging.Services.AddSingleton<ConsoleFormatter>(new JournalFormatter());
            logging.Services.Configure<ConsoleLoggerOptions>(console => console.FormatterName = FormatName);
        }
    }

    /// <inheritdoc/>
    public override void Write<TState>(
        in LogEntry<TState> logEntry, IExternalScopeProvider? scopeProvider, TextWriter textWriter)
    {
        ArgumentNullException.ThrowIfNull(textWriter);
        var text = $"{logEntry.Formatter(logEntry.State, logEntry.Exception)} {logEntry.Exception}";
        textWriter.WriteLine($"<{PriorityOf(logEntry.LogLevel)}>{text.ReplaceLineEndings(" ").TrimEnd()}");
    }

    private static int PriorityOf(LogLevel level) => level switch
    {
        LogLevel.Critical => 2,
        LogLevel.Error => 3,
        LogLevel.Warning => 4,
        LogLevel.Information => 6,
        _ => 7,
    };
}
