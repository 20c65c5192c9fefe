using System.Net;
using System.Text.RegularExpressions;
using Microkernel.Import.Sources;

namespace Microkernel.Import.TieBreakers;

/// <summary>
/// What decided in the old cluster which side of a cut continues: a quorum disk, a quorum device, or watchdogs.
/// </summary>
/// <param name="Source">Where it is declared.</param>
internal sealed partial record TieBreaker(SourceElement Source)
{
    /// <summary>Gets the path of its disk; null where it has none, or is found by a label.</summary>
    public string? Disk { get; init; }

    /// <summary>Gets the host of its server; null where it has none.</summary>
    public string? Server { get; init; }

    /// <summary>Gets the addresses that a node had to reach.</summary>
    public List<string> Gateways { get; } = [];

    /// <summary>
    /// Gets whether nodes were fenced by their watchdogs, which has a counterpart in a cluster of any size.
    /// </summary>
    public bool Fences { get; init; }

    /// <summary>Takes a heuristic that is a ping of one address; answers whether it is one.</summary>
    public bool TakePing(string command)
    {
        var words = command.Trim('"').Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (words.Length < 2 || Path.GetFileName(words[0]) is not ("ping" or "ping6")
            || words.Where(word => Address().IsMatch(word) && IPAddress.TryParse(word, out _))
                .ToList() is not [var address])
        {
            return false;
        }

        Gateways.Add(address);
        return true;
    }

    // A count, as of "-c 1", would pass for an address too.
    [GeneratedRegex(@"^\d+\.\d+\.\d+\.\d+$|:")]
    private static partial Regex Address();
}
