using System.Collections.Frozen;
using System.Text;
using System.Text.RegularExpressions;
using Microkernel.Import.Keepalived;
using Microkernel.Import.Sources;

namespace Microkernel.Import.Files;

/// <summary>
/// Finds calls of the old cluster manager in files that stay in use and are no configuration of it: scripts, jobs of
/// cron, rules of udev. After the import nothing answers them.
/// </summary>
internal static partial class OldCommands
{
    private const string Look = "mkctl status";
    private const string Declare = "a manifest, and mkctl apply";

    private static readonly FrozenDictionary<string, string> Instead = new Dictionary<string, string>
    {
        ["clusvcadm"] = "mkctl move RESOURCE --to NODE, or targetRole in its manifest",
        ["clustat"] = Look,
        ["cman_tool"] = Look,
        ["ccs_tool"] = Declare,
        ["fence_node"] = "mkctl fence NODE",
        ["fence_ack_manual"] = "mkctl fence confirm NODE",
        ["stonith_admin"] = "mkctl fence NODE, or mkctl fence history NODE",
        ["crm_resource"] = "mkctl move RESOURCE --to NODE, or mkctl cleanup RESOURCE",
        ["crm_mon"] = Look,
        ["crm_node"] = "mkctl get nodes",
        ["crm_standby"] = "mkctl standby NODE",
        ["crm_attribute"] = "attributes in the manifest of the Node",
        ["crm_failcount"] = "mkctl cleanup RESOURCE",
        ["crmadmin"] = Look,
        ["cibadmin"] = "mkctl get all -o yaml, or mkctl apply",
        ["crm"] = "docs/migrating/commands.md has each of its commands",
        ["pcs"] = "docs/migrating/commands.md has each of its commands",
        ["cl_status"] = Look,
        ["hb_standby"] = "mkctl standby NODE",
        ["hb_takeover"] = "mkctl unstandby NODE",
        ["corosync-cfgtool"] = "mkctl status -o wide",
        ["corosync-quorumtool"] = Look,
    }.ToFrozenDictionary();

    /// <summary>Says of each line that calls such a command what takes its place.</summary>
    public static void Report(ReadOnlyMemory<byte> content, SourceFile file, ImportContext context)
    {
        if (content.Span.Contains((byte)0))
        {
            return;
        }

        var number = 0;
        foreach (var line in Encoding.UTF8.GetString(content.Span).Split('\n'))
        {
            number++;
            if (line.TrimStart().StartsWith('#'))
            {
                continue;
            }

            if (KeepalivedCommands.StopsKeepalived(line))
            {
                context.Say(ImportSeverity.NoCounterpart, file, number, 1, string.Empty, KeepalivedCommands.EndsDaemon);
            }

            foreach (var command in Call().Matches(line).Select(m => m.Groups[1].Value).Distinct())
            {
                context.Say(
                    ImportSeverity.NoCounterpart, file, number, 1, command,
                    $"it calls the old cluster manager; in its place: {Instead[command]}");
            }
        }
    }

    // A command stands at the beginning, behind its path, or after what the shell puts between two. The two short names
    // are taken only with a word that they know.
    [GeneratedRegex(
        @"(?:^|[\s/;|&(`""'=])(clusvcadm|clustat|cman_tool|ccs_tool|fence_node|fence_ack_manual|stonith_admin|crm_resource"
        + @"|crm_mon|crm_node|crm_standby|crm_attribute|crm_failcount|crmadmin|cibadmin|cl_status|hb_standby|hb_takeover"
        + @"|corosync-cfgtool|corosync-quorumtool"
        + @"|(?:crm|pcs)(?=\s+(?:resource|node|configure|status|cluster|stonith)\b))(?![\w.-])",
        RegexOptions.CultureInvariant)]
    private static partial Regex Call();
}
