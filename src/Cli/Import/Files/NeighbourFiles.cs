using System.Text;
using System.Text.RegularExpressions;

namespace Microkernel.Import.Files;

/// <summary>Files of tools that run beside a cluster manager, and that are not imported.</summary>
internal static partial class NeighbourFiles
{
    private const int LookAt = 64 * 1024;

    /// <summary>Says whose file it is and what to do with it; null where that is not known.</summary>
    public static string? AdviceOn(ReadOnlyMemory<byte> content)
    {
        var found = Sign().Match(Encoding.UTF8.GetString(content.Span[..Math.Min(content.Length, LookAt)])).Groups;
        return found["ldirectord"].Success ? Kept("ldirectord", "ocf:heartbeat:ldirectord")
            : found["haproxy"].Success ? Kept("HAProxy", "systemd:haproxy")
            : found["booth"].Success
                ? "This is a file of booth, which is not read. Make one cluster at each site, and switch sites by hand"
            : found["reactor"].Success
                ? "This is a file of drbd-reactor, which is not read. Import drbd.conf, and make a Group of each"
                    + " list 'start' that runs where its disk is promoted"
            : null;
    }

    private static string Kept(string tool, string agent) =>
        $"This is a file of {tool}, which is not read. Keep it on each node, and run {tool} as a Resource of {agent}"
        + " in a Group with its addresses";

    [GeneratedRegex(
        @"^((?<ldirectord>virtual6?[ \t]*=.*\n[ \t])|(?<haproxy>(frontend|backend|listen)[ \t]+[\w.-]+\r?\n[ \t])"
        + @"|(?<booth>arbitrator[ \t]*=)|(?<reactor>\[\[promoter\]\]))",
        RegexOptions.Multiline)]
    private static partial Regex Sign();
}
