using Microkernel.Drivers.Multipath.Daemon;

namespace Microkernel.Drivers.Multipath.Tests.Daemon;

public sealed class MapListingTests
{
    // What multipathd 0.9.4 answers, with a path that was cut.
    private const string Maps = """
        {
           "major_version": 0,
           "minor_version": 1,
           "maps": [{
              "name" : "images",
              "uuid" : "360014050123456789abcdef012345678",
              "sysfs" : "dm-0",
              "failback" : "immediate",
              "queueing" : "on",
              "paths" : 2,
              "dm_st" : "active",
              "path_groups": [{
                 "selector" : "service-time 0",
                 "dm_st" : "enabled",
                 "group" : 1,
                 "paths": [{
                    "dev" : "sda",
                    "dev_t" : "8:0",
                    "dm_st" : "failed",
                    "dev_st" : "running",
                    "chk_st" : "faulty"
                 },{
                    "dev" : "sdb",
                    "dev_t" : "8:16",
                    "dm_st" : "active",
                    "dev_st" : "running",
                    "chk_st" : "ready"
                 }]
              }]
           }]
        }
        """;

    [Fact]
    public void Answer_OfMultipathd_IsRead()
    {
        var map = Assert.Single(MapListing.Parse(Maps));

        Assert.Equal(
            ("images", "360014050123456789abcdef012345678", "dm-0", true),
            (map.Name, map.Wwid, map.Device, map.IsQueueing));
        Assert.Equal([new PathListing("sda", false, "faulty"), new PathListing("sdb", true, "ready")], map.Paths);
    }

    [Theory]
    [InlineData("")]
    [InlineData("timeout\n")]
    [InlineData("{\"maps\": [{\"name\": \"images\"}]}")]
    public void Answer_OfAnotherForm_IsRefused(string answer) =>
        Assert.Throws<FormatException>(() => MapListing.Parse(answer));

    [Fact]
    public void Answer_CutShort_IsRefused() => Assert.Throws<FormatException>(() => MapListing.Parse(Maps[..^40]));
}
