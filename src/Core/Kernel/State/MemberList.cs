using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Kernel.Configuration;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.State;

/// <summary>The copy of the membership that goes into backups.</summary>
internal static class MemberList
{
    /// <summary>All members of a restored cluster vote, so those that never may are left out: they rejoin.</summary>
    public static RequestOp Write(IEnumerable<ClusterMember> members) =>
        Tables.MemberList.Put(new MemberListRecord
        {
            Members = { members.Where(member => !member.NeverVotes).Select(member => member.ToString()) },
        });

    public static IReadOnlyList<ClusterMember> Parse(ByteString value) =>
        [.. MemberListRecord.Parser.ParseFrom(value).Members.Select(ClusterMember.Parse)];
}
