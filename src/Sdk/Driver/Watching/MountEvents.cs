using System.Text.RegularExpressions;
using Microsoft.Win32.SafeHandles;

namespace Microkernel.Driver;

/// <summary>The mounts that this host loses (proc_pid_mountinfo(5)).</summary>
public static partial class MountEvents
{
    private const string Table = "/proc/self/mountinfo";

    /// <summary>
    /// Least time between two readings of the table: a host of containers has a long one, and changes it often.
    /// </summary>
    private static readonly TimeSpan Rest = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Reports each mount that is unmounted, or gets other options, after this returns, until the token fires.
    /// </summary>
    /// <param name="changed">Takes the mount point and the device.</param>
    /// <param name="cancellationToken">Ends it.</param>
    /// <exception cref="IOException">The table cannot be read.</exception>
    public static void Follow(Action<string, string> changed, CancellationToken cancellationToken) =>
        _ = FollowAsync(File.OpenHandle(Table), Read(), changed, cancellationToken);

    /// <summary>Lists the mount points that the host has now.</summary>
    public static IEnumerable<string> Points() => Read().Select(mount => Unescape(mount.Point));

    /// <summary>Lists the mount points of one device, by the path that mount(8) has resolved.</summary>
    public static IEnumerable<string> PointsOf(string device) =>
        Read().Where(mount => Unescape(mount.Device) == device).Select(mount => Unescape(mount.Point));

    private static async Task FollowAsync(
        SafeFileHandle table, HashSet<Mount> before, Action<string, string> changed,
        CancellationToken cancellationToken)
    {
        using var owned = table;
        while (true)
        {
            await DescriptorPoll.Shared.WaitAsync(table, DescriptorPoll.Priority, cancellationToken);
            var now = Read();
            foreach (var gone in before.Except(now))
            {
                changed(Unescape(gone.Point), Unescape(gone.Device));
            }

            before = now;
            await Task.Delay(Rest, cancellationToken);
        }
    }

    // Between the options and "-" are any number of fields.
    private static HashSet<Mount> Read() =>
    [
        .. from line in File.ReadLines(Table)
           let fields = line.Split(' ')
           select new Mount(fields[0], fields[4], fields[5], fields[^2]),
    ];

    private static string Unescape(string path) =>
        OctalEscape().Replace(path, escape => ((char)Convert.ToInt32(escape.Value[1..], fromBase: 8)).ToString());

    [GeneratedRegex(@"\\[0-7]{3}")]
    private static partial Regex OctalEscape();

    private sealed record Mount(string Id, string Point, string Options, string Device);
}
