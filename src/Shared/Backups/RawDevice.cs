using System.Text.Json.Nodes;

namespace Microkernel.Backups;

/// <summary>Reads a volume from a device beneath DRBD, which can be larger, and whose cache can be stale.</summary>
internal sealed record RawDevice(string Path, long Bytes)
{
    /// <summary>The name by which qemu-img reads it.</summary>
    public string Address => "json:" + new JsonObject
    {
        ["driver"] = "raw",
        ["size"] = Bytes,
        ["file"] = new JsonObject
        {
            ["driver"] = "host_device",
            ["filename"] = Path,
            ["cache"] = new JsonObject { ["direct"] = true },
        },
    }.ToJsonString();

    public string[] Reader =>
        ["dd", $"if={Path}", "bs=1M", "iflag=direct,count_bytes", $"count={Bytes}", "status=none"];
}
