using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Upgrades;

/// <summary>Finds the changes since a cluster's versions that concern its objects. Pure.</summary>
internal static class UpgradeNotes
{
    /// <summary>The versions whose changes are known, the oldest first. Each release adds its predecessor.</summary>
    private static readonly (Version Version, Changes Since)[] Earlier =
        [(new(0, 2, 0), ChangesSince020.On), (new(0, 3, 0), ChangesSince030.On)];

    private delegate IEnumerable<string> Changes(V1.Object item, IReadOnlyList<V1.Object> all);

    /// <summary>Returns a paragraph for each, which names the objects; none once all programs are newer.</summary>
    public static IReadOnlyList<string> Of(IReadOnlyList<V1.Object> objects, GetStatusResponse status)
    {
        var oldest = status.Nodes.Min(node => Version.TryParse(node.Version, out var version) ? version : null);
        var drivers = status.Nodes.SelectMany(node => node.Drivers).Select(driver => driver.Version.Split('+')[0])
            .ToHashSet();
        var notes =
            from earlier in Earlier.SkipWhile(one => oldest > one.Version && !drivers.Contains($"{one.Version}"))
            from item in objects
            from note in earlier.Since(item, objects)
            group item.Title() by note into concerned
            select $"{string.Join(", ", concerned)}: {concerned.Key}";
        var first = Earlier[0].Version;
        return oldest is not null && oldest < first
            ? [$"A node runs {oldest}, so also read \"Before you upgrade\" of {first} in the changelog.", .. notes]
            : [.. notes];
    }

    /// <summary>Refuses a setting that 0.2.0 has stored, and with which no new core could join.</summary>
    public static void CheckSettings(IReadOnlyList<V1.Object> objects)
    {
        if (objects.Any(item => item.Cluster?.HeartbeatTimeout?.ToTimeSpan() > Limits.HeartbeatTimeout))
        {
            var longest = DurationText.Format(Limits.HeartbeatTimeout);
            throw new CommandFailure(
                ExitCodes.Refused, $"heartbeatTimeout is above {longest}, so an upgraded node could not join.",
                $"Run 'mkctl set cluster heartbeatTimeout={longest}' first.");
        }
    }
}
