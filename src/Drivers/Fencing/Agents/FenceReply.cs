using System.Text.RegularExpressions;
using Microkernel.Driver;

namespace Microkernel.Drivers.Fencing.Agents;

/// <summary>What a fence agent answered.</summary>
internal sealed partial class FenceReply(ToolResult result, SecretMask mask)
{
    private const int BadArguments = 2;
    private const int StatusUnknown = 8;
    private const int PasswordMissing = 10;
    private const int PrivilegesMissing = 11;
    private const int StatusOff = 2;
    private const int ReasonLengthMax = 300;

    public int ExitCode => result.ExitCode;

    public bool TimedOut => result.TimedOut;

    public bool Succeeded => !result.TimedOut && result.ExitCode == 0;

    /// <summary>Whether the agent refuses for good: wrong arguments, no password, no privilege.</summary>
    public bool IsRefusal =>
        !result.TimedOut && (result.ExitCode is BadArguments or PasswordMissing or PrivilegesMissing
            || LibrarySays("You have to ") || LibrarySays("The user does not have the correct privileges"));

    /// <summary>Whether the agent found the node neither on nor off.</summary>
    public bool FoundNoStatus =>
        !result.TimedOut && (result.ExitCode == StatusUnknown || LibrarySays("Unable to obtain correct plug status"));

    /// <summary>Whether the agent found the node on, and saw it go off.</summary>
    public bool SawItGoOff =>
        Succeeded && result.StandardOutput.Contains("Success: Powered OFF", StringComparison.Ordinal);

    /// <summary>Lines of standard output; data, not masked.</summary>
    public IEnumerable<string> Lines => result.StandardOutput.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>What it wrote, for the log; secrets masked, and nothing of a trace.</summary>
    public string Output
    {
        get
        {
            var tail = new OutputTail();
            tail.Append(System.Text.Encoding.UTF8.GetBytes(result.StandardOutput + result.Output));
            var isTraced = $"\n{result.WholeOutput}\n{result.Output}\n{result.StandardOutput}"
                .Contains("\n+", StringComparison.Ordinal);
            return isTraced ? "" : tail.Text(mask);
        }
    }

    /// <summary>Reads the answer to the action status: true is on, false off, null unknown.</summary>
    /// <remarks>
    /// Exit code 2 means off, but also wrong arguments, and a Python that cannot find its script exits so too. It
    /// counts as off only when the agent also says "off", or says nothing at all.
    /// </remarks>
    public bool? Powered
    {
        get
        {
            if (result.TimedOut)
            {
                return null;
            }

            if (result.ExitCode == 0)
            {
                return true;
            }

            if (result.ExitCode != StatusOff)
            {
                return null;
            }

            var saysOff = Off().IsMatch(result.StandardOutput) && !On().IsMatch(result.StandardOutput);
            var saysNothing = string.IsNullOrWhiteSpace(result.StandardOutput)
                && string.IsNullOrWhiteSpace(result.Output);
            return saysOff || saysNothing ? false : null;
        }
    }

    /// <summary>
    /// The same of an agent that has just taken these parameters: only its exit code speaks, whatever else it prints.
    /// </summary>
    public bool SaysOffByExitCode =>
        !result.TimedOut && result.ExitCode == StatusOff && string.IsNullOrWhiteSpace(result.Output)
            && !On().IsMatch(result.StandardOutput);

    /// <summary>Says in one sentence, which every role can read, how an action of the agent failed.</summary>
    public string Reason(string action)
    {
        var said = LibraryError().Matches(UsageHint().Replace(Output, "")).LastOrDefault()?.Groups["error"].Value ?? "";
        if (said.Length > ReasonLengthMax)
        {
            said = string.Concat(said.AsSpan(0, ReasonLengthMax), "…");
        }

        return said.Length == 0 ? result.Explain($"{action} {result.Ending}") : $"{action} {result.Ending}: {said}";
    }

    /// <summary>The library of fence-agents exits with 1 for every failure, and names it only in words.</summary>
    private bool LibrarySays(string failure) =>
        result.ExitCode == 1 && result.Output.Contains($"Failed: {failure}", StringComparison.Ordinal);

    /// <summary>The library prints this after the real cause, also when that is a missing program.</summary>
    [GeneratedRegex("^.*Please use '-h' for usage", RegexOptions.Multiline)]
    private static partial Regex UsageHint();

    /// <summary>
    /// An error in the words of the library or of Python. With its time, it would be a new finding at each check.
    /// </summary>
    [GeneratedRegex(
        @"^([\d-]{10} [\d:,]{12} (?<error>ERROR: .+)|(?<error>((ERROR: )?Failed|ModuleNotFoundError): .+))",
        RegexOptions.Multiline)]
    private static partial Regex LibraryError();

    [GeneratedRegex(@"\boff\b", RegexOptions.IgnoreCase)]
    private static partial Regex Off();

    [GeneratedRegex(@"\bon\b", RegexOptions.IgnoreCase)]
    private static partial Regex On();
}
