using Microkernel.Driver;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>What a standby copy takes from its original's backup, and what belongs to its own site. Pure.</summary>
internal static class StandbyCopy
{
    public static string SealFor(string guest) => $"a standby copy of {guest}";

    /// <summary>Returns a path without a slash at its end.</summary>
    /// <exception cref="MistakeException">It is not the path of this guest's backups from another cluster.</exception>
    public static string CheckPlace(string given, string guest, string cluster)
    {
        var place = given.TrimEnd('/');
        var steps = RepositoryPath.Parse(place)?.Steps ?? (place is ['/', ..] ? place.Split('/')[1..] : []);
        return steps is [.., var other, var named] && named == guest && other != cluster
            ? place
            : throw Mistakes.Invalid(
                "backups", given, $"those of {guest} from a cluster with another name, such as nas:office/{guest}");
    }

    /// <summary>Returns its parameters, except for its volumes and what its hosts decide.</summary>
    /// <param name="follow">Has the path of the backups.</param>
    /// <param name="backup">The newest one.</param>
    /// <param name="present">The guest as it is; null for a new one.</param>
    /// <param name="status">The cluster's.</param>
    public static Dictionary<string, string> ParametersOf(
        FollowGuestJob follow, GuestBackup backup, V1.Object? present, GetStatusResponse status)
    {
        var bridges = follow.Bridges.Count > 0 || present is null
            ? [.. follow.Bridges]
            : BridgesIn(present.Resource.Parameters);
        var cards = BridgesIn(backup.Parameters).Length;
        if (bridges.Length > 0 && bridges.Length != cards)
        {
            throw Mistakes.Refused(
                "bridges", $"{backup.Guest} has {cards} network cards, and its copy has {bridges.Length} bridges",
                $"Give one for each: mkctl vm follow {follow.Backups} --bridge BRIDGE");
        }

        var parameters = RestoredGuest.ParametersOf(new() { Bridges = { bridges } }, backup.Parameters, backup.Guest);
        BackUpBeside(follow.Backups, parameters, status);
        parameters[GuestCopies.Follows] = follow.Backups;
        return present is null ? parameters : WithSettingsOf(present, parameters);
    }

    /// <summary>Replaces the parameters that belong to a site by those that its guest has now.</summary>
    public static Dictionary<string, string> WithSettingsOf(V1.Object guest, IDictionary<string, string> parameters) =>
        parameters.Where(one => !IsOfSite(one.Key)).Concat(guest.Resource.Parameters.Where(one => IsOfSite(one.Key)))
            .ToDictionary();

    private static string[] BridgesIn(IReadOnlyDictionary<string, string> parameters) =>
        parameters.GetValueOrDefault("bridges", "").Split(',', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>With next.X, a site overrides what its copy takes from the original.</summary>
    private static bool IsOfSite(string name) =>
        name is "restore-test-interval" or "host" or "iso" or "drivers-iso"
        || name.StartsWith("backup-", StringComparison.Ordinal)
        || (name.StartsWith(Defaults.NextStartPrefix, StringComparison.Ordinal) && name != "next.generation-id");

    /// <summary>Once it has taken over, its own backups go to the same target, and lead the way back.</summary>
    private static void BackUpBeside(string place, Dictionary<string, string> parameters, GetStatusResponse status)
    {
        parameters.Remove("backup-repository");
        parameters.Remove("backup-directory");
        var (name, target) = RepositoryPath.Parse(place) is { } path
            ? ("backup-repository", path.Repository)
            : ("backup-directory", Path.GetDirectoryName(Path.GetDirectoryName(place))!);
        parameters[name] = target;
        GuestBackups.BeginSeries(parameters, status);
    }
}
