using System.Collections.Immutable;
using Microkernel.V1;

namespace Microkernel.Model.Agents;

/// <summary>
/// The traits of agents by their full names. Where a cluster has recorded none, a copy of what our own drivers declare
/// counts: drivers of earlier versions declare nothing, and an import has no driver to ask.
/// </summary>
/// <param name="recorded">What the drivers of a cluster have declared.</param>
public sealed class AgentTraitsTable(IReadOnlyDictionary<string, AgentTraitsInfo> recorded)
{
    /// <summary>What the full name of a fence agent begins with.</summary>
    public const string FencePrefix = "fence:";

    private static readonly AgentTraitsInfo None = new();
    private static readonly Dictionary<string, Lazy<AgentTraitsInfo>> Copy = ReadCopy();
    private static readonly string[] Patterns = [.. Copy.Keys.Where(name => name.EndsWith('*'))];

    /// <summary>Gets the table that is known without a cluster.</summary>
    public static AgentTraitsTable Shipped { get; } = new(ImmutableDictionary<string, AgentTraitsInfo>.Empty);

    /// <summary>Gets the names in the copy; a * at the end of one stands for any text.</summary>
    public static IEnumerable<string> ShippedNames => Copy.Keys;

    /// <summary>Returns the traits of an agent; empty ones where none are known.</summary>
    public AgentTraitsInfo Of(string agent) =>
        recorded.GetValueOrDefault(agent) ?? Copy.GetValueOrDefault(agent)?.Value
        ?? (Array.Find(Patterns, name => agent.StartsWith(name[..^1], StringComparison.Ordinal)) is { } pattern
            ? Copy[pattern].Value
            : None);

    /// <summary>Tells whether an agent has a trait that drivers of earlier versions did not declare.</summary>
    public bool Has(string agent, Func<AgentTraitsInfo, bool> trait) => trait(Declaring(agent, trait));

    /// <summary>Returns the traits of an agent from which to read one that earlier drivers did not declare.</summary>
    public AgentTraitsInfo Declaring(string agent, Func<AgentTraitsInfo, bool> trait) =>
        Of(agent) is var known && trait(known) ? known : Shipped.Of(agent);

    /// <summary>Returns the traits of a fence agent, by the name that a FenceDevice has for it.</summary>
    public AgentTraitsInfo OfFenceAgent(string agent) => Of(FencePrefix + agent);

    private static Dictionary<string, Lazy<AgentTraitsInfo>> ReadCopy()
    {
        using var text = new StreamReader(
            typeof(AgentTraitsTable).Assembly.GetManifestResourceStream("shipped-traits.txt")!);
        return text.ReadToEnd().Split('\n').Where(line => line is [not '#', ..]).Select(line => line.Split(' ', 2))
            .ToDictionary(
                parts => parts[0],
                parts => new Lazy<AgentTraitsInfo>(() => AgentTraitsInfo.Parser.ParseJson(parts[1])));
    }
}
