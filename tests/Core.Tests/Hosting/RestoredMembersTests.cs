using Google.Protobuf;
using Microkernel.Api.Configuration;
using Microkernel.Core.Restoring;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.State;
using Microkernel.V1;
using Mvccpb;

namespace Microkernel.Core.Tests.Hosting;

public sealed class RestoredMembersTests
{
    private static readonly ClusterMember A = Member("a", 1), B = Member("b", 2), C = Member("c", 3), NewB = Member(
        "b", 4);

    [Fact]
    public void Founder_WhoseSettingsNameOnlyItself_TakesTheMembersOfTheBackup() =>
        Assert.Equal(
            ["a", "c", "b"], RestoredMembers.Of(Settings(A), [], [ListOf(A, C, NewB)])!.Select(member => member.Name));

    [Fact]
    public void Machine_ThatReplacedAnotherAfterTheBackup_IsToldWhatToAdd() => Assert.EndsWith(
        "--member 'a=1@a:7400' --member 'c=3@c:7400' --member 'b=4@b:7400'",
        Assert.Throws<ArgumentException>(() => RestoredMembers.Of(Settings(NewB, A, C), [], [ListOf(A, B, C)])).Message,
        StringComparison.Ordinal);

    [Fact]
    public void Members_NamedByTheOperator_CountIfThisNodeIsAmongThem()
    {
        Assert.Equal([A], RestoredMembers.Of(Settings(A), [A], [ListOf(A, B, C)]));
        Assert.Throws<ArgumentException>(() => RestoredMembers.Of(Settings(NewB), [A, B], []));
    }

    [Fact]
    public void Backup_WithoutAList_TakesSettingsThatLeaveFoundersOut() =>
        Assert.Null(RestoredMembers.Of(Settings(A), [], [NodeOf(A, created: 3), NodeOf(B, created: 3)]));

    [Fact]
    public void Backup_WithoutAList_RefusesSettingsFromBeforeAJoinOrReplacement()
    {
        Assert.Throws<ArgumentException>(() => RestoredMembers.Of(
            Settings(A), [], [NodeOf(A, created: 3), NodeOf(B, created: 40)]));
        Assert.Throws<ArgumentException>(() => RestoredMembers.Of(
            Settings(A, B), [], [NodeOf(A, created: 3), NodeOf(NewB, created: 40)]));
    }

    [Fact]
    public void Token_DependsOnTheMembersAndNotOnTheirOrder()
    {
        Assert.Equal(RestoredMembers.Token("sum", [A, B]), RestoredMembers.Token("sum", [B, A]));
        Assert.NotEqual(RestoredMembers.Token("sum", [A, B]), RestoredMembers.Token("sum", [A, NewB]));
    }

    private static ClusterMember Member(string name, uint id) => new(name, id, [$"{name}:7400"], IsWitness: false);

    private static CoreOptions Settings(params ClusterMember[] members) =>
        new() { Node = members[0].Name, InitialCluster = members };

    private static KeyValue ListOf(params ClusterMember[] members) =>
        new()
        {
            Key = ByteString.CopyFromUtf8(Tables.MemberList.Key),
            Value = MemberList.Write(members).RequestPut.Value,
        };

    private static KeyValue NodeOf(ClusterMember member, long created) => new()
    {
        Key = ByteString.CopyFromUtf8(RestoredMembers.Nodes + member.Name),
        Value = new V1.Object
        {
            Metadata = new ObjectMeta { Name = member.Name },
            Node = new NodeSpec { Id = member.Id },
        }.ToByteString(),
        CreateRevision = created,
    };
}
