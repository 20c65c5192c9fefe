using System.Globalization;
using Microkernel.V1;

namespace Microkernel.Model.Reports;

/// <summary>Reads the node attributes in which the drbd driver reports pools and volumes.</summary>
public static class StorageReports
{
    /// <summary>Fills in a node's pools and volumes. Anybody can set an attribute, so others are skipped.</summary>
    public static void AddTo(NodeStatus node)
    {
        foreach (var attribute in node.Attributes.Keys)
        {
            switch (attribute.Split(':', 2))
            {
                case ["pool", var name] when node.EffectivePool(name) is { } pool:
                    node.Pools[name] = pool;
                    break;
                case ["volume", var name] when node.EffectiveVolume(name) is { } volume:
                    node.Volumes[name] = volume;
                    break;
            }
        }
    }

    /// <summary>Returns a pool's space on a node; null if it reports none.</summary>
    public static PoolSpace? EffectivePool(this NodeStatus node, string name) =>
        ReadPool(node.Attributes.GetValueOrDefault($"pool:{name}"));

    /// <summary>Returns a node's copy of a volume; null if it reports none.</summary>
    public static VolumeReplica? EffectiveVolume(this NodeStatus node, string name)
    {
        var volume = ReadVolume(node.Attributes.GetValueOrDefault($"volume:{name}"));
        if (volume is not null && uint.TryParse(node.Attributes.GetValueOrDefault($"used:{name}"), out var percent))
        {
            volume.UsedPercent = percent;
        }

        return volume;
    }

    /// <summary>Tells whether a node's copy of a volume is known to be current, so that it may be used.</summary>
    public static bool MayPromote(this NodeStatus node, string volume) =>
        node.Attributes.ContainsKey($"promotion:{volume}");

    /// <summary>Reads "508 440 data=64".</summary>
    private static PoolSpace? ReadPool(string? text)
    {
        if (text?.Split(' ') is not [var size, var free, .. var volumes]
            || Bytes(size) is not { } sizeBytes || Bytes(free) is not { } freeBytes)
        {
            return null;
        }

        var pool = new PoolSpace { SizeBytes = sizeBytes, FreeBytes = freeBytes };
        foreach (var volume in volumes)
        {
            if (volume.Split('=') is not [var name, var taken] || Bytes(taken) is not { } bytes)
            {
                return null;
            }

            pool.VolumeBytes[name] = bytes;
        }

        return pool;
    }

    /// <summary>Reads "64 Primary complete".</summary>
    private static VolumeReplica? ReadVolume(string? text) =>
        text?.Split(' ') is [var size, var role, var state, ..] && Bytes(size) is { } bytes
            ? new() { SizeBytes = bytes, Primary = role == "Primary", Complete = state == "complete" }
            : null;

    private static long? Bytes(string mebibytes) =>
        long.TryParse(mebibytes, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number << 20 : null;
}
