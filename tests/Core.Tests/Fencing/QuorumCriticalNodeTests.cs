using Microkernel.Kernel.Fencing;

namespace Microkernel.Core.Tests.Fencing;

/// <summary>
/// Found by <c>make chaos SEED=25 ROUND=198</c>: a new leader fenced the rebooted node that had just elected it.
/// </summary>
public sealed class QuorumCriticalNodeTests
{
    [Theory]
    [InlineData(3, "lost", true)]
    [InlineData(3, "lost other", false)]
    [InlineData(3, "other", false)]
    [InlineData(4, "lost other", true)]
    [InlineData(5, "lost other", true)]
    [InlineData(5, "lost other third", false)]
    [InlineData(2, "lost", false)]
    public void LostNode_IsSpared_OnlyWhileItAnswersAndTheOthersAreNoMajority(
        int voters, string answering, bool spared) =>
        Assert.Equal(spared, QuorumCriticalNode.IsOf("lost", answering.Split(' '), voters));
}
