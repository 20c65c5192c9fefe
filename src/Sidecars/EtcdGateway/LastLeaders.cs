using System.Globalization;
using System.Text;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.EtcdGateway;

/// <summary>A value of the leader key. Terms rise across restores and recoveries, and revisions within one.</summary>
internal sealed record LastLeader(ulong Term, long Revision, string Name)
{
    /// <summary>What a host reports that has never seen a leader. It does not parse as one.</summary>
    public static readonly LastLeader None = new(0, 0, "");

    public static LastLeader? Parse(string? text) => text?.Split(' ', 3) is [var first, var second, var name]
        && ulong.TryParse(first, CultureInfo.InvariantCulture, out var term)
        && long.TryParse(second, CultureInfo.InvariantCulture, out var revision)
        ? new(term, revision, name)
        : null;

    public override string ToString() => this == None ? "none" : $"{Term} {Revision} {Name}";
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

    /// <summary>Refuses to resume with a member that may lack data which the last leader still has.</summary>
    /// <exception cref="ResourceActionException">It is refused.</exception>
    public static void RequireNewest(ResourceOperation order, string leader)
    {
        var last = order.Nodes.Select(node => LastLeader.Parse(ReportOf(node))).OfType<LastLeader>()
            .MaxBy(seen => (seen.Term, seen.Revision))?.Name;
        if (last is null || last == leader)
        {
            return;
        }

        var host = order.Nodes.FirstOrDefault(node => node.Name == last);
        var isReinstalled = ReportOf(host) == $"{LastLeader.None}";
        if (isReinstalled && leader.Length == 0)
        {
            throw new ResourceActionException(
                $"{last} was the last leader, but its host has no record of that, so it was probably reinstalled and "
                + "has lost its data. Name the member that has the newest data with --leader");
        }

        // A stop withdraws what a node remembers, but a standby that came with the backup does not.
        var isAtHand = host?.State is ResourceState.Started or ResourceState.Promoted || ReportOf(host) is not null;
        if (leader.Length == 0 || (isAtHand && !isReinstalled))
        {
            throw new ResourceActionException(
                $"{last} is the last leader that a gateway has seen, so other members may lack its newest "
                + $"data. Use --leader {last}, unless it has lost its data. Another is accepted only while {last} is "
                + "offline, or once you have stopped its running gateway by a standby");
        }

        string? ReportOf(NodeFacts? node) => node?.Attributes.GetValueOrDefault(NameOf(order.Resource));
    }

    /// <summary>Returns null if the record is damaged.</summary>
    public LastLeader? Of(string resource)
    {
        if (_known.TryAdd(resource, null))
        {
            var path = PathOf(resource);
            _known[resource] = File.Exists(path) ? LastLeader.Parse(File.ReadAllText(path)) : LastLeader.None;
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
