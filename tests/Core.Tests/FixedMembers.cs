using Microkernel.Api.Configuration;
using Microkernel.Consensus;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.State;

namespace Microkernel.Core.Tests;

/// <summary>A cluster whose members are those of its configuration.</summary>
internal sealed class FixedMembers : IMemberLog
{
    public IReadOnlyList<RaftPeer> Members => [];

    public static MemberDirectory Of(params string[] members) =>
        new(new FixedMembers(), new CoreOptions { InitialCluster = [.. members.Select(ClusterMember.Parse)] });

    public Task ChangeAsync(MembershipChange change, CancellationToken ct) => throw new NotSupportedException();
}
