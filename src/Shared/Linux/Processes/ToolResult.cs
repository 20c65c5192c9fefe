namespace Microkernel.Linux;

/// <summary>How a run of a program ended.</summary>
public sealed class ToolResult
{
    /// <summary>Scripts put this before the line that says what is wrong, as ocf_exit_reason does.</summary>
    public const string ReasonPrefix = "ocf-exit-reason:";

    private const int ReasonLengthMax = 300;

    /// <summary>Exit code; 128 and the signal's number when a signal ended it, -1 when nobody can tell.</summary>
    public required int ExitCode { get; init; }

    /// <summary>Whether it was ended because its time was up.</summary>
    public required bool TimedOut { get; init; }

    /// <summary>Number of the signal that ended it; 0 when it ended by itself.</summary>
    public int Signal { get; init; }

    /// <summary>Whether it still runs: it was killed, but hangs in the kernel.</summary>
    public bool Lingers { get; init; }

    /// <summary>Last lines of its output, at most 4 KiB, secrets masked.</summary>
    public string Output { get; init; } = "";

    /// <summary>All of its output, at most 60 KiB, secrets masked.</summary>
    public string WholeOutput { get; init; } = "";

    /// <summary>
    /// What a script has stated after <see cref="ReasonPrefix"/>; empty for nothing. Every role can read a reason, so
    /// it quotes nothing else: any other line may contain a secret that the script has read from a file.
    /// </summary>
    public string StatedReason => Output.Split('\n')
        .LastOrDefault(line => line.StartsWith(ReasonPrefix, StringComparison.Ordinal))?[ReasonPrefix.Length..].Trim()
        ?? "";

    /// <summary>Standard output when it was kept apart; not masked, since it is data.</summary>
    public string StandardOutput { get; init; } = "";

    /// <summary>Whether standard output was longer than what is kept.</summary>
    public bool StandardOutputCut { get; init; }

    /// <summary>How it ended, for people.</summary>
    public string Ending => (TimedOut, Lingers, Signal) switch
    {
        (true, true, _) => "ran out of time, was killed, and hangs in the kernel",
        (true, _, _) => "ran out of time and was killed",
        (_, _, > 0) => $"was ended by signal {Signal}",
        _ => $"exited with {ExitCode}",
    };

    /// <summary>Returns a description of the failure, followed by the <see cref="StatedReason"/>.</summary>
    public string Explain(string failure) => StatedReason.Length == 0 ? failure
        : StatedReason.Length <= ReasonLengthMax ? $"{failure}: {StatedReason}"
        : $"{failure}: {StatedReason[..ReasonLengthMax]}…";
}
