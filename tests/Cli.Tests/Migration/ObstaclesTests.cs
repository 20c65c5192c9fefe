using Microkernel.Cli.Migration;
using Microkernel.Import;
using Object = Microkernel.V1.Object;

namespace Microkernel.Cli.Tests.Migration;

public sealed class ObstaclesTests
{
    [Theory]
    [InlineData(0, "", true)]
    [InlineData(5412, "", true)]
    [InlineData(5415, "", false)]
    [InlineData(5415, "port 5414", true)]
    public void Ring_OnAPortOfCorosync_IsAnObstacle(uint port, string fact, bool isObstacle) => Assert.Equal(
        isObstacle,
        Obstacles.Beside([new("east", ["installed", fact])], [new Object
        {
            Metadata = new() { Name = "hb0" },
            Ring = new() { Port = port },
        }]).Any());

    [Theory]
    [InlineData(
        "type=\"member\"/></nodes>", "type=\"member\"/><node name=\"north\" online=\"true\" type=\"member\"/></nodes>",
        "north is not a member")]
    [InlineData("192.0.2.10", "10.0.0.1", "east has joined with 10.0.0.1, which a resource moves")]
    [InlineData(
        "class=\"ocf\" provider=\"heartbeat\" type=\"IPaddr2\"", "class=\"stonith\" type=\"fence_scsi\"",
        "lets nodes in")]
    [InlineData("role=\"Promoted\"", "role=\"Promoted\" failed=\"true\"", "db has failed in Pacemaker")]
    [InlineData("\"west\" online=\"true\"", "\"west\" online=\"false\"", "west is not online")]
    [InlineData(
        "<constraints/>",
        "<constraints><rsc_location id=\"drbd-fence-by-handler-r0\" rsc=\"ip\" node=\"west\" score=\"-1\"/></constraints>",
        "old data")]
    public void Pacemaker_ThatCannotHandOver_IsNamedWithItsCause(string old, string now, string message)
    {
        var theirs = SmallSite.Theirs(old, now);

        var obstacles = Obstacles.OfImport(
            new ImportedCluster(theirs, new ImportOptions()), theirs, SmallSite.Ours(), [])
            .Concat(Obstacles.OfState(theirs));

        Assert.Contains(message, Assert.Single(obstacles).Message, StringComparison.Ordinal);
    }
}
