using Microkernel.Consensus;
using Microkernel.Kernel.Configuration;
using Microkernel.Security.Certificates;

namespace Microkernel.Core.Configuration;

/// <summary>
/// The settings that belong to one data directory, and so can stand in no file that hosts share or that outlasts it.
/// The core writes them when it rejoins; <c>mkctl init --config</c> writes the same form.
/// </summary>
internal static class MemberFile
{
    public static string PathIn(string dataDirectory) => Path.Combine(dataDirectory, DataNames.Member);

    /// <summary>Whether a setting is taken from this file.</summary>
    public static bool Has(CoreSetting setting) =>
        setting.Name is "node" or "initial-cluster" or "join-existing" or "cluster-token";

    public static void Write(string dataDirectory, string node, IEnumerable<string> members, string clusterToken) =>
        PemFiles.WritePublic(PathIn(dataDirectory), string.Join('\n', [
            "# Written by microkerneld: the member that this data directory belongs to.",
            $"node: '{node}'",
            "join-existing: true",
            $"cluster-token: '{clusterToken}'",
            "initial-cluster:",
            .. members.Select(member => $"  - '{member}'"),
            "",
        ]));

    /// <summary>
    /// The members of this file, with the addresses that the other settings give; null where the file is of another
    /// node than they name.
    /// </summary>
    public static IReadOnlyList<ClusterMember>? Merge(
        string node, IReadOnlyList<ClusterMember> configured, IReadOnlyList<ClusterMember> recorded)
    {
        if (recorded.FirstOrDefault(member => member.Name == node) is not { } self
            || configured.Count > 0 && !configured.Any(self.IsSameNode))
        {
            return null;
        }

        return [.. recorded.Select(member =>
            member with { Addresses = (configured.FirstOrDefault(member.IsSameNode) ?? member).Addresses })];
    }
}
