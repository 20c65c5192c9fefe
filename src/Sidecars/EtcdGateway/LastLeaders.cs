using System.Globalization;
using System.Text;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.EtcdGateway;

/// <summary>A value of the leader key. Terms rise across restores and recoveries, and revisions within one.</summary>
internal sealed record LastLeader(ulong Term, long Revision, string Name)
{
    public static LastLeader? Parse(string? text) => text?.Split(' ', 3) is [var first, var second, var name]
        && ulong.TryParse(first, CultureInfo.InvariantCulture, out var term)
        && long.TryParse(second, CultureInfo.InvariantCulture, out var revision)
        ? new(term, revision, name)
        : null;

    public override string ToString() => $"{Term} {Revision} {Name}";
}

/// <summary>
/// Remembers on this host's disk whom each gateway last saw in its leader key. A restored store does not know that, and
/// the promoted role lags behind the key during maintenance.
/// </summary>
internal sealed class LastLeaders(string folder)
{
    private readonly Dictionary<string, LastLeader?> _known = [];

    /// <summary>The attribute by which the other gateways learn it.</summary>
    public static AttributeChange Attribute(string resource, LastLeader? leader) =>
        new() { Name = NameOf(resource), Value = $"{leader}" };

    /// <summary>The newest that any gateway has seen.</summary>
    public static string? OfCluster(ResourceOperation operation) => operation.Nodes
        .Select(node => LastLeader.Parse(node.Attributes.GetValueOrDefault(NameOf(operation.Resource))))
        .OfType<LastLeader>().MaxBy(leader => (leader.Term, leader.Revision))?.Name;

    public static bool IsReportedBy(ResourceOperation operation, string name) => operation.Nodes.Any(
        node => node.Name == name && node.Attributes.ContainsKey(NameOf(operation.Resource)));

    public LastLeader? Of(string resource)
    {
        if (_known.TryAdd(resource, null) && File.Exists(PathOf(resource)))
        {
            _known[resource] = LastLeader.Parse(File.ReadAllText(PathOf(resource)));
        }

        return _known[resource];
    }

    /// <exception cref="IOException">It is remembered only in memory.</exception>
    public void Remember(string resource, LastLeader leader)
    {
        if (Of(resource) is { } known && known with { Term = leader.Term } == leader)
        {
            return;
        }

        _known[resource] = leader;
        Directory.CreateDirectory(folder);
        // In place, because after a failure no name is better than the one before.
        using var file = File.Create(PathOf(resource));
        file.Write(Encoding.UTF8.GetBytes($"{leader}"));
        file.Flush(flushToDisk: true);
    }

    private static string NameOf(string resource) => $"last-leader:{resource}";

    private string PathOf(string resource) => Path.Combine(folder, Uri.EscapeDataString(resource));
}
