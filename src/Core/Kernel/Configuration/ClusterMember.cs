using System.Globalization;

namespace Microkernel.Kernel.Configuration;

/// <summary>One founding member of the cluster, as <c>initial-cluster</c> names it.</summary>
/// <param name="Name">Name of the node.</param>
/// <param name="Id">Id of its Raft member: the node's <see cref="Number"/>, and 100 more each time that the node has
/// lost its state.</param>
/// <param name="Addresses">Where its core listens, <c>host:port</c>; they are tried in turn.</param>
/// <param name="IsWitness">Votes and keeps the log, runs nothing.</param>
public sealed record ClusterMember(string Name, uint Id, IReadOnlyList<string> Addresses, bool IsWitness)
{
    private const uint IdStep = 100;
    private const string WitnessSuffix = "!witness";
    private const string Form = "name=ID@host:port[,host:port][!witness], ID from 1 to 64";

    /// <summary>Gets the node's number, 1 to 64: <c>id</c> of its Node.</summary>
    public uint Number => NumberOf(Id);

    /// <summary>Gets whether its data directory is in memory; only the log says so, no setting.</summary>
    public bool NeverVotes { get; init; }

    /// <summary>Returns the number of the node that a Raft member belongs to.</summary>
    public static uint NumberOf(ulong id) => (uint)(id % IdStep);

    /// <summary>Returns whether another member is this one, or an earlier or later one of the same node.</summary>
    public bool IsSameNode(ClusterMember other) => (other?.Name, other?.Number) == (Name, Number);

    /// <summary>Returns the member that takes this one's place when the node has lost its state.</summary>
    public ClusterMember Successor() => this with { Id = Id + IdStep };

    /// <summary>Returns the form that <see cref="Parse"/> reads.</summary>
    public override string ToString() =>
        $"{Name}={Id.ToString(CultureInfo.InvariantCulture)}@{string.Join(',', Addresses)}{(IsWitness ? WitnessSuffix : "")}";

    /// <summary>Reads <c>name=ID@host:port[,host:port][!witness]</c>.</summary>
    /// <exception cref="FormatException">The text has another form.</exception>
    public static ClusterMember Parse(string text)
    {
        var rest = text.Trim();
        var witness = rest.EndsWith(WitnessSuffix, StringComparison.Ordinal);
        if (witness)
        {
            rest = rest[..^WitnessSuffix.Length];
        }

        var equals = rest.IndexOf('=', StringComparison.Ordinal);
        var at = rest.IndexOf('@', StringComparison.Ordinal);
        if (equals < 1 || at < equals ||
            !uint.TryParse(rest[(equals + 1)..at], NumberStyles.None, CultureInfo.InvariantCulture, out var id) ||
            NumberOf(id) is < 1 or > 64)
        {
            throw new FormatException($"'{text}': expected {Form}");
        }

        var addresses = rest[(at + 1)..].Split(',', StringSplitOptions.TrimEntries);
        foreach (var address in addresses)
        {
            var colon = address.LastIndexOf(':');
            if (colon < 1 || !ushort.TryParse(address[(colon + 1)..], NumberStyles.None,
                    CultureInfo.InvariantCulture, out var port) || port == 0)
            {
                throw new FormatException($"'{text}': address '{address}': expected host:port");
            }
        }
        return new ClusterMember(rest[..equals], id, addresses, witness);
    }
}
