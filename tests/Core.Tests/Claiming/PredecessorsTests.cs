using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Core.Tests.Claiming;

public sealed class PredecessorsTests
{
    [Theory]
    [InlineData("ocf:test:any", true)]
    [InlineData("check:link", false)]
    public void Start_BesideAnUndeclaredTwinAfterARestore_IsRefusedUnlessItIsACheck(string agent, bool isRefused)
    {
        var lost = With("later", agent).Run("a", "later").Resources[new("a", "later")];
        lost.Forgotten = true;
        var restored = With("first", agent).Write([Tables.History.Put("restored")]).Record("a", "later", lost);

        var refusal = new Predecessors(restored, restored.Find(Kind.Resource, "first")!).Find();

        Assert.Equal(isRefused, refusal is not null);
    }

    private static ClusterSnapshot With(string name, string agent) => Snapshots.Online("a", "b")
        .Declare(name, one => one.Resource = new() { Agent = agent, Parameters = { ["interface"] = "eth0" } });
}
