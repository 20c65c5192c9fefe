using System.Net;
using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Configuration;
using Microkernel.Drivers.Drbd.Pools;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>The parameters of drbd:volume, read and checked.</summary>
internal sealed record VolumeSpec(string Name, string Pool, long SizeMiB)
{
    public const int FirstMinor = 1000, FirstPort = 17000;

    public bool HasFileSystem { get; init; }

    public string? Image { get; init; }

    public bool IsImageRaw { get; init; }

    public string? Source { get; init; }

    /// <summary>Whether the source fills it without waiting for the other copy.</summary>
    public bool CreatesAlone { get; init; }

    public bool IsForGuest { get; init; }

    public TimeSpan? VerifyInterval { get; init; }

    public bool SuspectTakesOver { get; init; }

    /// <summary>Path of the logical volume with the data.</summary>
    public string Disk => LocalPool.PathOf(Pool, Name);

    /// <exception cref="AgentArgumentException">A parameter is missing or malformed.</exception>
    public static VolumeSpec Read(string name, AgentParameters parameters)
    {
        var reader = new ParameterReader(parameters, node: "");
        var sizeMiB = AgentSize.ParseMiB(reader.Required("size")) ?? throw reader.Wrong("size", AgentSize.Expected);
        var pool = PoolSpec.CheckName("parameters[\"pool\"]", reader.Required("pool"));
        var spec = new VolumeSpec(PoolSpec.CheckName("resource", name), pool, PoolContents.InExtents(sizeMiB))
        {
            HasFileSystem = reader.OneOf("file-system", "none", "ext4") == "ext4",
            Image = reader.Text("image"),
            IsImageRaw = reader.OneOf("image-format", "auto", "raw") == "raw",
            Source = reader.Text("source"),
            CreatesAlone = reader.Flag("create-alone") is true,
            IsForGuest = reader.OneOf("promoted-by", "cluster", "guest") == "guest",
            VerifyInterval = SpecReader.ReadVerifyInterval(reader),
            SuspectTakesOver = SpecReader.ReadSuspectTakesOver(reader),
        };
        return spec.Image is { } image && !RepositoryPath.IsPlace(image)
            ? throw reader.Wrong("image", "an absolute path")
            : spec;
    }

    /// <summary>Returns the parameters of drbd:resource that replicate it.</summary>
    public Dictionary<string, string> Replication(PoolSpec pool, int number, string node, string hostName)
    {
        var values = pool.Hosts.ToDictionary(
            host => $"on.{host.Node}.address", host => $"{new IPEndPoint(host.Address, FirstPort + number)}");
        values[$"on.{node}.host"] = hostName;
        values["volume.0.device"] = $"/dev/drbd{FirstMinor + number}";
        values["volume.0.disk"] = Disk;
        values["volume.0.meta-disk"] = LocalPool.PathOf(Pool, PoolContents.MetadataOf(Name));
        values["net.verify-alg"] = "crc32c";
        // Writes wait for at most two intervals and the timeout, which is in tenths of a second. Any packet counts as
        // an answer, so a saturated link is not taken for dead.
        values["net.ping-int"] = "1";
        values["net.ping-timeout"] = "20";
        // DRBD's default keeps only 50 KiB of a resync in flight.
        values["disk.c-fill-target"] = "1M";
        // The agent puts the secret in its place. A driver of 0.4.0 that takes over after a downgrade uses this.
        values["shared-secret"] = Name;
        return values;
    }
}
