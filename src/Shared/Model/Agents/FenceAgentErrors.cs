using System.Text.RegularExpressions;

namespace Microkernel.Model.Agents;

/// <summary>Recognizes the failures of fence agents whose cause is on the host, not at the device.</summary>
public static partial class FenceAgentErrors
{
    /// <summary>Returns the remedy if the agent lacks a program or a module; otherwise null.</summary>
    public static string? InstallRemedy(string reason)
    {
        if (Program().Match(reason) is { Success: true } program)
        {
            return $"Install {program.Groups[1].Value.ToLowerInvariant()} on every node.";
        }

        return Software().IsMatch(reason) ? "Install what the fence agent is missing on every node." : null;
    }

    [GeneratedRegex(@": (\w+) not found or not (accessible|executable)")]
    private static partial Regex Program();

    [GeneratedRegex("not found or not accessible|No module named|command (was )?not found|Unable to run /")]
    private static partial Regex Software();
}
