using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Microkernel.Scheduling.Tests.Conformance;

/// <summary>What crm_simulate prints of one transition.</summary>
/// <param name="Before">What is active before it.</param>
/// <param name="Actions">"OPERATION RESOURCE NODE" of each action that changes what runs, "fence NODE" too.</param>
/// <param name="After">What is active after it.</param>
internal sealed partial record PacemakerSummary(
    IReadOnlyList<Active> Before, IReadOnlyList<string> Actions, IReadOnlyList<Active> After)
{
    /// <summary>Reads the output for a CIB, which tells what clones are made of.</summary>
    public static PacemakerSummary Read(string output, string cib)
    {
        var cloned = XElement.Parse(cib).Descendants().Where(e => e.Name.LocalName is "clone" or "master")
            .SelectMany(c => c.Descendants("primitive").Select(p => (Clone: IdOf(c), Member: IdOf(p))))
            .ToLookup(p => p.Clone, p => p.Member);
        var (transition, revised) = (At("Transition Summary"), At("Revised Cluster Status"));
        return new PacemakerSummary(
            [.. ActiveIn(output[..transition], cloned)],
            [
                .. FenceLine().Matches(output).Select(m => $"fence {m.Groups[1].Value}"),
                .. ActionLine().Matches(output)
                    .Select(m => $"{m.Groups[2].Value} {Bare(m.Groups[1].Value)} {m.Groups[3].Value}"),
            ],
            [.. ActiveIn(output[revised..], cloned)]);

        int At(string heading) => output.IndexOf(heading, StringComparison.Ordinal) is >= 0 and var at ? at
            : throw new InvalidOperationException($"crm_simulate did not finish:\n{output}");
    }

    private static string IdOf(XElement element) => element.Attribute("id")!.Value;

    private static string Bare(string id) => Instance().Replace(id, "");

    private static IEnumerable<Active> ActiveIn(string status, ILookup<string, string> cloned)
    {
        IEnumerable<string> members = [];
        var (found, orphans) = (new List<Active>(), new List<Active>());
        foreach (var line in status.Split('\n'))
        {
            if (CloneLine().Match(line) is { Success: true } clone)
            {
                members = cloned[clone.Groups[1].Value];
            }
            else if (SetLine().Match(line) is { Success: true } set)
            {
                found.AddRange(members.SelectMany(member => On(member, set.Groups[1].Value, set.Groups[2].Value)));
            }
            else if (PrimitiveLine().Match(line) is { Success: true } primitive)
            {
                var words = primitive.Groups[2].Value;
                var role = RoleWord().Match(words) is { Success: true } said ? said.Value : "Started";
                (words.Contains("ORPHANED", StringComparison.Ordinal) ? orphans : found)
                    .AddRange(On(Bare(primitive.Groups[1].Value), role, Noise().Replace(words, " ")));
            }
        }

        // A second history of an anonymous instance on its node is printed as an orphan; it is no second instance.
        return found.Concat(orphans.Except(found));
    }

    private static IEnumerable<Active> On(string resource, string role, string nodes) => role == "Stopped" ? []
        : nodes.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(n => new Active(resource, n, role == "Promoted"));

    [GeneratedRegex(@"\* Resource action: (\S+)\s+(start|stop|promote|demote|migrate_to|migrate_from) on (\S+)")]
    private static partial Regex ActionLine();

    [GeneratedRegex(@"\* Fencing (\S+) \((?!on\))")]
    private static partial Regex FenceLine();

    [GeneratedRegex(@":\d+$")]
    private static partial Regex Instance();

    [GeneratedRegex(@"\* Clone Set: (\S+) \[")]
    private static partial Regex CloneLine();

    [GeneratedRegex(@"^\s+\* (Started|Promoted|Unpromoted|Stopped)[^:\[]*: \[ (.*) \]")]
    private static partial Regex SetLine();

    [GeneratedRegex(@"^\s+\* (\S+)\s+\([^)]*\):\s+(.*)$")]
    private static partial Regex PrimitiveLine();

    [GeneratedRegex(@"\b(Promoted|Stopped)\b")]
    private static partial Regex RoleWord();

    [GeneratedRegex(@"\([^)]*\)|[,\[\]]|\b(Promoted|Unpromoted|Started|Starting|Stopped|Stopping|Promoting|Demoting|"
        + @"Migrating|Monitoring|FAILED|ORPHANED|LOCKED)\b")]
    private static partial Regex Noise();
}

/// <summary>A resource that is active on a node.</summary>
internal sealed record Active(string Resource, string Node, bool IsPromoted);
