using System.Text.RegularExpressions;

namespace Microkernel.Import.PcsScript;

/// <summary>
/// The commands of pcs 0.9 to 0.12 (pcs(8)): what each does to the configuration, or why it does nothing to it.
/// </summary>
internal static partial class PcsCommands
{
    // The first that fits counts. Where a command has "remove", "delete" and "rm" are the same.
    private static readonly (string Words, Action<PcsCall, PcsCib> Run)[] Changing =
    [
        ("resource create", (call, cib) => PcsResources.Create(call, cib, isDevice: false)),
        ("stonith create", (call, cib) => PcsResources.Create(call, cib, isDevice: true)),
        ("stonith level add", PcsFencingLevels.Add),
        ("stonith level remove", (call, cib) => PcsFencingLevels.Remove(call, cib, hasIndex: true)),
        ("stonith level clear", (call, cib) => PcsFencingLevels.Remove(call, cib, hasIndex: false)),
        .. OfResourcesAndDevices("resource"),
        .. OfResourcesAndDevices("stonith"),
        // The names that early versions of pcs 0.9 had.
        ("resource add_operation", PcsOperations.Add),
        ("resource remove_operation", PcsOperations.Remove),
        ("resource start", (call, cib) => PcsResources.Enable(call, cib, isEnabled: true)),
        ("resource stop", (call, cib) => PcsResources.Enable(call, cib, isEnabled: false)),
        ("resource rsc defaults", (call, cib) => PcsSettings.Defaults(call, cib, "rsc_defaults")),
        ("resource group remove_resource", PcsNesting.Ungroup),
        ("resource unmaster", PcsNesting.Unclone),

        ("resource utilization", (call, cib) => PcsResources.Set(call, cib, "utilization")),
        ("resource manage", (call, cib) => PcsResources.Manage(call, cib, isManaged: true)),
        ("resource unmanage", (call, cib) => PcsResources.Manage(call, cib, isManaged: false)),
        ("resource group add", PcsNesting.AddToGroup),
        ("resource group remove", PcsNesting.Ungroup),
        ("resource ungroup", PcsNesting.Ungroup),
        ("resource clone", (call, cib) => PcsNesting.Clone(call, cib, "clone")),
        ("resource promotable", (call, cib) => PcsNesting.Clone(call, cib, "promotable")),
        ("resource master", (call, cib) => PcsNesting.Clone(call, cib, "master")),
        ("resource unclone", PcsNesting.Unclone),
        ("resource bundle create", PcsResources.CreateBundle),
        ("constraint location add", PcsLocations.Add),
        ("constraint location remove", PcsRelations.Remove),
        ("constraint location", PcsLocations.Create),
        ("constraint rule add", PcsLocations.AddRule),
        ("constraint rule remove", PcsRelations.Remove),
        ("constraint order set", (call, cib) => PcsRelations.Sets(call, cib, "order")),
        ("constraint order remove", PcsRelations.RemoveOrders),
        ("constraint order", PcsRelations.Order),
        ("constraint colocation add", PcsRelations.Colocation),
        ("constraint colocation set", (call, cib) => PcsRelations.Sets(call, cib, "colocation")),
        ("constraint colocation remove", (call, cib) => PcsRelations.RemovePair(call, cib, "with-rsc")),
        ("constraint ticket add", PcsRelations.Ticket),
        ("constraint ticket set", (call, cib) => PcsRelations.Sets(call, cib, "ticket")),
        ("constraint ticket remove", (call, cib) => PcsRelations.RemovePair(call, cib, "ticket")),
        ("constraint remove", PcsRelations.Remove),
        ("property set", (call, cib) => PcsSettings.Properties(call, cib, sets: true)),
        ("property unset", (call, cib) => PcsSettings.Properties(call, cib, sets: false)),
        ("node attribute", (call, cib) => PcsSettings.SetOfNode(call, cib, "instance_attributes")),
        ("node utilization", (call, cib) => PcsSettings.SetOfNode(call, cib, "utilization")),
        .. Switches("node", "standby"),
        .. Switches("node", "maintenance"),
        .. Switches("cluster", "standby"),
        ("tag create", PcsSettings.CreateTag),
        ("alert create", (call, cib) => PcsSettings.CreateAlert(call, cib, "alert")),
        ("alert recipient add", (call, cib) => PcsSettings.CreateAlert(call, cib, "recipient")),
        ("cluster setup", PcsClusterSetup.Setup),
        ("cluster node add", PcsClusterSetup.AddNode),
    ];

    /// <summary>Says why a call changes nothing that is imported; null where it may.</summary>
    /// <param name="call">The call.</param>
    /// <param name="isWhole">False where words that are not known follow.</param>
    public static string? WhyIdle(PcsCall call, bool isWhole)
    {
        var words = string.Join(' ', call.Left.Take(4)) + (isWhole ? string.Empty : " ?");
        return call.Has("--help") || call.Has("-h") || call.Has("--simulate") || Showing().IsMatch(words)
            ? "it shows something, and changes nothing"
            : Moving().IsMatch(words)
                ? "temporary: a move or ban lasts until somebody clears it; to make it permanent, declare a Location"
            : Operating().IsMatch(words) ? "it operates the cluster, and is no part of its configuration"
            : null;
    }

    /// <summary>Does to the configuration what pcs would.</summary>
    /// <exception cref="Sources.DamagedSourceException">pcs would refuse it, or it is not read.</exception>
    public static void Run(PcsCall call, PcsCib cib)
    {
        foreach (var (words, run) in Changing)
        {
            if (call.TryTake(words) || call.TryTake(words.Replace("remove", "delete", StringComparison.Ordinal))
                || call.TryTake(words.Replace("remove", "rm", StringComparison.Ordinal)))
            {
                run(call, cib);
                return;
            }
        }

        var outcome = call.Left.Take(2).ToList() switch
        {
            ["quorum", ..] or ["cluster", "config" or "link"] => "corosync.conf",
            ["stonith", "sbd"] => "/etc/sysconfig/sbd",
            _ => "the file of `pcs cluster cib`",
        };
        throw call.Place.Wrong($"This command is not read; what it did is in {outcome}: import that");
    }

    private static (string, Action<PcsCall, PcsCib>)[] OfResourcesAndDevices(string kind) =>
    [
        ($"{kind} update", PcsResources.Update),
        ($"{kind} meta", (call, cib) => PcsResources.Set(call, cib, "meta_attributes")),
        ($"{kind} remove", PcsNesting.Delete),
        ($"{kind} enable", (call, cib) => PcsResources.Enable(call, cib, isEnabled: true)),
        ($"{kind} disable", (call, cib) => PcsResources.Enable(call, cib, isEnabled: false)),
        ($"{kind} safe-disable", (call, cib) => PcsResources.Enable(call, cib, isEnabled: false)),
        ($"{kind} op add", PcsOperations.Add),
        ($"{kind} op remove", PcsOperations.Remove),
        ($"{kind} op defaults", (call, cib) => PcsSettings.Defaults(call, cib, "op_defaults")),
        ($"{kind} defaults", (call, cib) => PcsSettings.Defaults(call, cib, "rsc_defaults")),
    ];

    private static (string, Action<PcsCall, PcsCib>)[] Switches(string kind, string attribute) =>
    [
        ($"{kind} {attribute}", (call, cib) => PcsSettings.Switch(call, cib, attribute, isOn: true)),
        ($"{kind} un{attribute}", (call, cib) => PcsSettings.Switch(call, cib, attribute, isOn: false)),
    ];

    [GeneratedRegex(
        @"^(\w*$|status |config (show|checkpoint|backup|export)|(constraint (location|order|colocation|ticket)|stonith level)$"
            + @"|(\w+|resource group|stonith (level|sbd)|quorum device|constraint \w+) (show|list|status|describe|verify|ref)( |$)"
            + @"|(resource|stonith|property|quorum|tag|alert|constraint( \w+)?|stonith level) config( |$)|cluster config( show)?$"
            + @"|resource (agents|standards|providers|failcount|relations)|stonith history|cluster (corosync|pcsd-status|report))")]
    private static partial Regex Showing();

    [GeneratedRegex(@"^resource (move|unmove|move-with-constraint|ban|clear|relocate)( |$)")]
    private static partial Regex Moving();

    [GeneratedRegex(
        @"^((host|pcsd|client) |cluster (auth|start|stop|kill|enable|disable|sync|reload|destroy|cib|cib-push|cib-upgrade|push)( |$)"
            + @"|(resource|stonith) (cleanup|refresh|restart|debug-\w+|fence|confirm)( |$)|quorum (unblock|expected-votes))")]
    private static partial Regex Operating();
}
