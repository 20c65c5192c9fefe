using System.Text.RegularExpressions;

namespace Microkernel.Drill.Hosts.Paths;

/// <summary>
/// Finds the programs that an OCF agent looks for. Many agents do so only in their start or monitor, so their
/// validate-all passes without them.
/// </summary>
internal static partial class AgentTools
{
    public const string Agents = "/usr/lib/ocf/resource.d";

    private const string Libraries = "/usr/lib/ocf/lib/heartbeat";

    /// <summary>Returns those of an agent's script and of its libraries that are installed.</summary>
    public static IEnumerable<string> Of(string script, Func<string, bool> isInstalled) =>
        Library().Matches(script).Select(library => Files.Text($"{Libraries}/{library.Groups[1].Value}"))
            .Prepend(script).SelectMany(text => Search().Matches(text)).Select(search => search.Groups[1].Value)
            .Where(isInstalled).Select(tool => tool is "curl" or "wget" ? Traits.HttpClient : tool).Distinct();

    [GeneratedRegex(@"^[ \t]*\. \S*OCF_FUNCTIONS_DIR\S*/([\w-]+\.sh)", RegexOptions.Multiline)]
    private static partial Regex Library();

    [GeneratedRegex(
        """(?:^|if|[!`(&|])[ \t]*(?:which|have_binary|check_binary|command -v) +["']?(\w[\w.-]*)""",
        RegexOptions.Multiline)]
    private static partial Regex Search();
}
