using Microkernel.V1;

namespace Microkernel.Model.Goals;

/// <summary>Live migrations have their own timeouts, so their time does not count against that of a wait.</summary>
public static class Migrations
{
    /// <summary>Describes those that report progress; null if there are none.</summary>
    public static string? UnderWay(GetStatusResponse status)
    {
        var migrations = status.Resources.SelectMany(resource => resource.Instances)
            .Where(one => one is { State: RunState.Migrating, Progress: not null })
            .Select(one => $"{one.Name}: {one.Progress.Percent}% {one.Progress.Activity}");
        return string.Join("; ", migrations) is [_, ..] text ? text : null;
    }
}
