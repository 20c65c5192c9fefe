namespace Microkernel.Drivers.Iscsi.Tests;

public sealed class NameTests
{
    [Theory]
    [InlineData("iqn.2000-01.com.synology:DiskStation.Target-1.5f2a")]
    [InlineData("iqn.2004-04.com.qnap:ts-453:iscsi.Backup_1.c5f0a1")]
    [InlineData("naa.60014051234abcd0")]
    [InlineData("eui.02004567A425678D")]
    public void Name_AsMakersOfTargetsWriteIt_IsOne(string name) => Assert.True(IscsiName.IsName(name));

    [Theory]
    [InlineData("disk")]
    [InlineData("iqn.2026-01.org.example:disk/../x")]
    [InlineData("naa.6001405")]
    public void Name_ThatIsNone_IsRefused(string name) => Assert.False(IscsiName.IsName(name));

    [Theory]
    [InlineData("10.0.0.1", "10.0.0.1:3260")]
    [InlineData("[fd00:0::1]:3261", "[fd00::1]:3261")]
    [InlineData("san1", "san1:3260")]
    [InlineData("san-1.example.org:860", "san-1.example.org:860")]
    public void Portal_IsWrittenInOneWay(string text, string written)
    {
        Assert.True(Portal.TryParse(text, out var portal));
        Assert.Equal(written, $"{portal}");
    }

    [Theory]
    [InlineData("10.0.0.1.5")]
    [InlineData("san1:70000")]
    [InlineData("-san")]
    [InlineData("san 1")]
    public void Portal_ThatIsNone_IsRefused(string text) => Assert.False(Portal.TryParse(text, out _));
}
