namespace Microkernel.Driver;

/// <summary>Judges links by their carrier and its recent past. Each is to be asked about every second.</summary>
/// <param name="time">The clock.</param>
/// <param name="folder">The kernel's folder of interfaces.</param>
public sealed class Carriers(TimeProvider time, string folder = "/sys/class/net")
{
    /// <summary>The core moves a running resource away from an obstacle with this code.</summary>
    public const string Unreachable = "MK-NO-LINK";

    private const string Unsteady = "MK-LINK-UNSTEADY";

    /// <summary>A classic spanning tree blocks a port for 30 s after its link has returned.</summary>
    public static readonly TimeSpan SteadyAfter = TimeSpan.FromSeconds(45);

    /// <summary>When a switch restarts, all hosts must have reported their loss before a resource leaves one.</summary>
    private static readonly TimeSpan DownAfter = TimeSpan.FromSeconds(4);

    /// <summary>How much sooner a link is down for each recent outage, however long that was.</summary>
    private static readonly TimeSpan PerOutage = TimeSpan.FromSeconds(1);

    private readonly Cables _cables = new(folder);
    private readonly Dictionary<string, (bool IsUp, long? Since, int Outages)> _seen = [];

    /// <summary>Returns why a resource should not be on a link; null if nothing is known against that.</summary>
    public ResourceObstacle? Against(string link)
    {
        if (HasCarrier(link) is not { } isUp)
        {
            _seen.Remove(link);
            return null;
        }

        var last = _seen.GetValueOrDefault(link, (IsUp: true, Since: null, Outages: 0));
        var age = last.Since is { } changed ? time.GetElapsedTime(changed) : TimeSpan.MaxValue;
        if (last.IsUp != isUp)
        {
            // The outages of a link that flaps add up.
            var outages = isUp ? last.Outages + 1 : age < SteadyAfter ? last.Outages : 0;
            last = (isUp, time.GetTimestamp(), outages);
            age = TimeSpan.Zero;
        }

        _seen[link] = last;
        if (!isUp)
        {
            return new((last.Outages * PerOutage) + age < DownAfter ? Unsteady : Unreachable, $"{link} has no link");
        }

        return age < SteadyAfter
            ? new(Unsteady, $"the link of {link} returned less than {SteadyAfter.TotalSeconds} s ago")
            : null;
    }

    /// <summary>Returns null for an interface that a start may yet create, switch on or give its first port.</summary>
    private bool? HasCarrier(string link)
    {
        try
        {
            if (_cables.HasLink(link))
            {
                return true;
            }

            var ports = $"{folder}/{link}/brif";
            var isUnused = !_cables.IsSwitchedOn(link) && !_seen.ContainsKey(link);
            return isUnused || (Directory.Exists(ports) && Directory.GetFileSystemEntries(ports) is []) ? null : false;
        }
        catch (IOException)
        {
            return null;
        }
    }
}
