namespace Microkernel.Drivers.Drbd.Configuration;

/// <summary>What the parameters declare of one DRBD resource, read and checked.</summary>
internal sealed record DrbdSpec
{
    /// <summary>Name of the DRBD resource.</summary>
    public required string Name { get; init; }

    /// <summary>Whether a disk without metadata may get some.</summary>
    public bool MayCreateMetadata { get; init; }

    /// <summary>Peers that new metadata has room for; null: as many as have a disk now (DRBD 9).</summary>
    public int? PeersMax { get; init; }

    /// <summary>Node whose disk counts when all sides are new; null: an operator says it.</summary>
    public string? InitialSource { get; init; }

    /// <summary>Time between two comparisons of the copies; null: an operator starts them.</summary>
    public TimeSpan? VerifyInterval { get; init; }

    /// <summary>Whether a copy that is known to differ is promoted when the other hosts are lost.</summary>
    public bool SuspectTakesOver { get; init; }

    /// <summary>Its nodes, by name.</summary>
    public required IReadOnlyList<DrbdHost> Hosts { get; init; }

    /// <summary>Options by section, <c>net</c>, <c>disk</c>, <c>options</c> and <c>handlers</c>.</summary>
    public required IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>> Sections { get; init; }

    /// <summary>Whether it asks for the peer to be fenced, and no handler was given for that.</summary>
    public bool AsksCore { get; init; }

    /// <summary>Returns the other nodes.</summary>
    public IEnumerable<DrbdHost> PeersOf(string node) => Hosts.Where(host => host.Node != node);
}

/// <summary>One node's side of a resource.</summary>
/// <param name="Node">Name of the node.</param>
/// <param name="HostName">What the node calls itself, uname(1).</param>
/// <param name="Address">Address and port, as <c>ipv4 10.0.0.1:7789</c>.</param>
/// <param name="Id">Number of the node, for DRBD 9.</param>
/// <param name="Volumes">Its disks.</param>
internal sealed record DrbdHost(
    string Node, string HostName, string Address, int Id, IReadOnlyList<DrbdVolume> Volumes)
{
    /// <summary>
    /// Addresses for the connection with one peer, by the peer's node, in place of <see cref="Address"/>; several make
    /// several paths.
    /// </summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> AddressesTo { get; init; } =
        new Dictionary<string, IReadOnlyList<string>>();

    /// <summary>Whether it keeps a copy; a node without one votes, or reads and writes at its peers.</summary>
    public bool HasDisk => Volumes.Any(volume => volume.HasDisk);
}

/// <summary>One disk of a side.</summary>
/// <param name="Number">Number of the volume.</param>
/// <param name="Device">The replicated device, as <c>/dev/drbd0</c>.</param>
/// <param name="Disk">The disk beneath, or <c>none</c>.</param>
/// <param name="MetaDisk">Where the metadata is.</param>
internal sealed record DrbdVolume(int Number, string Device, string Disk, string MetaDisk)
{
    public bool HasDisk => Disk != "none";
}
