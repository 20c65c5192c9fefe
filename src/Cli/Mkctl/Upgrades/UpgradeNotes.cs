using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Upgrades;

/// <summary>Finds the changes since the previous release that concern a cluster's objects. Pure.</summary>
internal static class UpgradeNotes
{
    /// <summary>Returns a paragraph for each, which names the objects; none once all programs are newer.</summary>
    public static IEnumerable<string> Of(IReadOnlyList<V1.Object> objects, GetStatusResponse status) =>
        from item in objects
        where status.Nodes.SelectMany(node => node.Drivers.Select(driver => driver.Version).Append(node.Version))
            .Any(version => version.Split('+')[0] == SupportedVersions.Oldest)
        group item.Title() by NoteOn(item) into concerned
        where concerned.Key is not null
        select $"{string.Join(", ", concerned)}: {concerned.Key}";

    /// <summary>Refuses to put a new core beside one that is older than the previous release.</summary>
    public static void CheckVersions(GetStatusResponse status)
    {
        if (status.Nodes.FirstOrDefault(node => node.IsPresent() && SupportedVersions.IsTooOld(node.Version)) is
            { } old)
        {
            throw new CommandFailure(
                ExitCodes.Refused,
                $"{old.Name} runs {old.Version}, and a rolling upgrade must begin at {SupportedVersions.Oldest}.",
                $"Upgrade to {SupportedVersions.Oldest} first, or run 'mkctl cluster stop --wait' and restart the core "
                + "on every host.");
        }
    }

    /// <summary>How this version treats an object differently. Each release replaces these notes.</summary>
    private static string? NoteOn(V1.Object item) => item switch
    {
        { FencingLevel: not null } =>
            "A device now fences a host only after it has reported \"on\" while that host was running. Check that "
            + "'mkctl status' reports no failing fence device.",
        { Resource.Agent: "drbd:volume" } =>
            "It notices a dead link sooner from its next start on, so put each host into standby once.",
        _ => null,
    };
}
