using Microkernel.Drivers.Drbd.Kernel;

namespace Microkernel.Drivers.Drbd.Tests;

public sealed class DiskStallTests
{
    /// <summary>The looks are 10 s apart. Each has the KiB written so far, and the requests at the disk.</summary>
    [Theory]
    [InlineData("100/2 100/2 100/3 104/1", "- hangs hangs -")]
    [InlineData("100/2 104/2 108/2", "- - -")]
    [InlineData("100/0 100/0 100/1 100/0", "- - - -")]
    public void Disk_HasRequestsAndFinishesNone_Hangs(string looks, string expected)
    {
        var time = new ManualTime();
        var stall = new DiskStall(time);

        var found = looks.Split(' ').Select(look => look.Split('/')).Select(look =>
        {
            time.Advance(TimeSpan.FromSeconds(10));
            var text = $"""
                exists resource name:r0 role:Primary suspended:no
                exists device name:r0 volume:0 disk:UpToDate size:1024 read:8 written:{look[0]} lower-pending:{look[1]}
                """;
            return stall.Follow(EventReader.Read(text, "r0")!) ? "hangs" : "-";
        });

        Assert.Equal(expected, string.Join(' ', found));
    }
}
