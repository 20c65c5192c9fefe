using Grpc.Core;
using Microkernel.Api.Operations;
using Microkernel.Core.Tests.Membership;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Core.Tests.Resources;

/// <summary>When an operator may run single actions of an agent.</summary>
public class ManualActionPolicyTests
{
    [Theory]
    [InlineData("monitor", TargetRole.Started, null)]
    [InlineData("validate-all", TargetRole.Started, null)]
    [InlineData("start", TargetRole.Started, "the cluster manages web and would undo it: mkctl disable web")]
    [InlineData("stop", TargetRole.Started, "the cluster manages web and would undo it: mkctl disable web")]
    [InlineData("start", TargetRole.Stopped, null)]
    public void Check_Action_IsRefusedWhereTheClusterWouldUndoIt(string action, TargetRole role, string? refusal) =>
        Assert.Equal(refusal, RefusalOf(Cluster(role), action));

    [Fact]
    public void Check_StartOfWhatIsActiveElsewhere_IsRefused()
    {
        var active = new ResourceRecord { State = RecordedState.Started };
        var snapshot = Cluster(TargetRole.Stopped);

        var refusal = RefusalOf(
            snapshot with { Resources = snapshot.Resources.SetItem(new ResourceOnNode("vapp2", "web"), active) },
            "start");

        Assert.Equal("web is active on vapp2: a second one could corrupt its data", refusal);
    }

    private static string? RefusalOf(ClusterSnapshot snapshot, string action)
    {
        var request = new InstructResourceRequest
        {
            Resource = "web",
            Command = ManualActionPolicy.Command,
            Arguments =
            { ["action"] = action }
        };
        try
        {
            ManualActionPolicy.Check(snapshot, request, "vapp1");
            return null;
        }
        catch (RpcException e)
        {
            Assert.Equal(StatusCode.FailedPrecondition, e.StatusCode);
            return e.Status.Detail;
        }
    }

    private static ClusterSnapshot Cluster(TargetRole role)
    {
        var web = new Object
        {
            Metadata = new ObjectMeta { Name = "web" },
            Resource = new ResourceSpec { Agent = "ocf:heartbeat:Dummy", TargetRole = role },
        };
        return ClusterSnapshot.Empty.Declared(web);
    }
}
