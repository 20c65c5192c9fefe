using Microkernel.Api.StatusReporting;
using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Core.Tests.StatusReporting;

public class RingProblemsTests
{
    [Theory]
    [InlineData(true, "Meanwhile ring hb1 carries heartbeats.")]
    [InlineData(false, "No ring carries heartbeats of b now.")]
    public void Find_DeadRing_SaysWhetherAnotherOneCarriesHeartbeats(bool otherHears, string expected)
    {
        var status = new GetStatusResponse
        {
            Quorate = true,
            Leader = "a",
            Node = "a",
            Nodes = { new NodeStatus { Name = "b", State = NodeState.Online } },
            Rings = { Ring("hb0", heard: false), Ring("hb1", otherHears) },
        };

        var problem = ProblemFinder.Find(status, ClusterSnapshot.Empty, _ => null)
            .First(found => found.About.Name == "hb0");

        Assert.EndsWith(expected, problem.Remedy, StringComparison.Ordinal);
    }

    private static RingStatus Ring(string name, bool heard) =>
        new() { Name = name, Peers = { new RingPeerStatus { Node = "b", Heard = heard } } };
}
