using System.Security.Cryptography;
using System.Text;
using Microkernel.Api.Configuration;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Mvccpb;
using Object = Microkernel.V1.Object;

namespace Microkernel.Core.Restoring;

/// <summary>
/// Decides who the members of a restored cluster are. A node's settings name those that there were when it joined: by
/// them the founder would begin a cluster of its own, and fence the others. Pure.
/// </summary>
internal static class RestoredMembers
{
    /// <summary>How the keys of Nodes begin.</summary>
    public static readonly string Nodes = ObjectCodec.Key(Kinds.Get(Object.SpecOneofCase.Node), "");

    private const string Remedy = "name the members on each node, with one --member NAME=ID@HOST:PORT for each";

    /// <summary>The members; null where they are those of the settings.</summary>
    /// <param name="options">This node's settings.</param>
    /// <param name="given">Those that the operator has named.</param>
    /// <param name="stored">The backup's list of members and its Nodes.</param>
    /// <exception cref="ArgumentException">The nodes would not all come to the same members.</exception>
    public static IReadOnlyList<ClusterMember>? Of(
        CoreOptions options, IReadOnlyList<ClusterMember> given, IReadOnlyList<KeyValue> stored)
    {
        var self = options.Self;
        if (given.Count > 0)
        {
            return given.CountBy(member => member.Name).Any(name => name.Value > 1)
                ? throw new ArgumentException("--member: a name is there twice.")
                : given.Any(self.IsSameNode) ? given
                : throw new ArgumentException(
                    $"--member: this node is missing, or has another number: expected {self}.");
        }

        if (stored.FirstOrDefault(pair => pair.Key.ToStringUtf8() == Tables.MemberList.Key) is not { } list)
        {
            CheckSettings(options.InitialCluster, stored);
            return null;
        }

        var members = MemberList.Parse(list.Value);
        if (members.Any(self.IsSameNode))
        {
            return members;
        }

        var flags = members.Where(member => member.Name != self.Name).Append(self)
            .Select(member => $"--member '{member}'");
        throw new ArgumentException(
            $"this machine joined after the backup was taken. Add on each node: {string.Join(' ', flags)}");
    }

    /// <summary>A new cluster's members have their nodes' numbers as ids, however often those have rejoined.</summary>
    public static IReadOnlyList<ClusterMember> Renewed(IEnumerable<ClusterMember> members) =>
        [.. members.Select(member => member with { Id = member.Number })];

    /// <summary>A token that keeps nodes apart that were restored with different members.</summary>
    public static string Token(string checksum, IEnumerable<ClusterMember> members) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(
            string.Join(' ', members.OrderBy(member => member.Id).Select(member => $"{member.Name}={member.Id}")
                .Prepend(checksum)))))[..16];

    /// <summary>
    /// Earlier versions kept no list. Settings may leave a founder out, as when it is lost, but may never have known
    /// the others.
    /// </summary>
    private static void CheckSettings(IReadOnlyList<ClusterMember> configured, IReadOnlyList<KeyValue> stored)
    {
        var founded = stored.Select(pair => pair.CreateRevision).DefaultIfEmpty().Min();
        foreach (var (pair, node) in stored.Select(pair => (pair, Object.Parser.ParseFrom(pair.Value)))
            .Where(one => one.Item2.Node.Id != 0))
        {
            var member = configured.FirstOrDefault(one => one.Name == node.Name());
            if (member is null && pair.CreateRevision > founded)
            {
                throw new ArgumentException(
                    $"{node.Name()} (number {node.Node.Id}) is in the backup and not in initial-cluster: {Remedy}.");
            }

            if (member is not null && member.Number != node.Node.Id)
            {
                throw new ArgumentException(
                    $"{node.Name()} has number {node.Node.Id} in the backup and {member.Number} in initial-cluster: {Remedy}.");
            }
        }
    }
}
