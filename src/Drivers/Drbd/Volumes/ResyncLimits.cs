using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Kernel;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>How fast a volume resynchronizes, and after which other volume of its disk.</summary>
/// <param name="MinMiB">Per second. DRBD slows down to this while the volume is in use.</param>
/// <param name="MaxMiB">Per second.</param>
internal sealed record ResyncLimits(long MinMiB, long MaxMiB)
{
    private const long DefaultMaxMiB = 100, LimitMiB = 4096;

    /// <summary>Minor of the volume that goes first; -1 for none.</summary>
    public int After { get; init; } = -1;

    /// <exception cref="AgentArgumentException">A rate is malformed.</exception>
    public static ResyncLimits Read(AgentParameters pool)
    {
        var reader = new ParameterReader(pool, node: "");
        var min = Rate("resync-min-rate");
        var max = Rate("resync-max-rate") ?? DefaultMaxMiB;
        return min > max
            ? throw reader.Wrong("resync-min-rate", $"at most resync-max-rate, which is {max}M")
            : new(min ?? Math.Max(1, max * 3 / 4), max);

        long? Rate(string name) => AgentSize.ParseMiB(reader.Text(name)) switch
        {
            null when reader.Text(name) is null => null,
            <= LimitMiB and var rate => rate,
            _ => throw reader.Wrong(name, "bytes per second from 1M to 4G"),
        };
    }

    /// <summary>A malformed rate that was forced in must not stop a pool.</summary>
    public static ResyncLimits OrDefault(AgentParameters? pool)
    {
        try
        {
            return Read(pool ?? AgentParameters.None);
        }
        catch (AgentArgumentException)
        {
            return Read(AgentParameters.None);
        }
    }

    public async Task ApplyAsync(string volume, int minor, long peer, CancellationToken ended)
    {
        string[] disk = ["disk-options", $"{minor}"];
        var link = DrbdModule.IsNine ? ["peer-device-options", volume, $"{peer}", "0"] : disk;
        await DrbdParts.Drbdsetup.RunAsync(ended, [.. link, $"--c-min-rate={MinMiB}M", $"--c-max-rate={MaxMiB}M"]);
        await DrbdParts.Drbdsetup.RunAsync(ended, [.. disk, $"--resync-after={After}"]);
    }
}
