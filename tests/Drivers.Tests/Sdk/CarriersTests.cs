namespace Microkernel.Driver.Tests;

public sealed class CarriersTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly ManualTime _time = new();
    private readonly Carriers _carriers;

    public CarriersTests() => _carriers = new(_time, _folder.Path);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Link_LostAndBack_DrivesAwayAfterFourSecondsAndCountsAfter45()
    {
        Assert.Null(After(0, "up"));
        Assert.Equal("MK-LINK-UNSTEADY", After(1, "down"));
        Assert.Equal("MK-NO-LINK", After(4, "down"));
        Assert.Equal("MK-LINK-UNSTEADY", After(1, "up"));
        Assert.Equal("MK-LINK-UNSTEADY", After(44, "up"));
        Assert.Null(After(1, "up"));
    }

    [Theory]
    [InlineData(3)]
    [InlineData(20)]
    public void Link_LostSoonAfterOneOutage_StillLeavesOtherHostsTimeToReportTheirLoss(int outage)
    {
        After(0, "down");
        After(outage, "up");
        Assert.Equal("MK-LINK-UNSTEADY", After(10, "down"));
        Assert.Equal("MK-LINK-UNSTEADY", After(2, "down"));
        Assert.Equal("MK-NO-LINK", After(1, "down"));
    }

    [Fact]
    public void Link_ThatFlapsEverySecond_DrivesAwayAtItsFifthOutageUntilItIsSteady()
    {
        for (var outage = 1; outage <= 4; outage++)
        {
            Assert.Equal("MK-LINK-UNSTEADY", After(1, "down"));
            After(1, "up");
        }

        Assert.Equal("MK-NO-LINK", After(1, "down"));
        After(1, "up");
        Assert.Equal("MK-LINK-UNSTEADY", After(45, "down"));
    }

    [Fact]
    public void Interface_ThatAStartMayYetBringUp_IsNoObstacle()
    {
        Assert.Null(_carriers.Against("eth0"));
        Assert.Null(After(0, "down", flags: "0x1002"));
        Directory.CreateDirectory(_folder.File("eth0/brif"));
        Assert.Null(After(0, "down"));
    }

    [Theory]
    [InlineData("down", "down", "MK-NO-LINK")]
    [InlineData("down", "up", null)]
    public void Bridge_WithAGuestAndABondThatStaysUp_HasALinkOnlyThroughACard(string one, string other, string? code)
    {
        (string Name, string State, string Above)[] ports =
            [("vnet0", "unknown", "eth0"), ("bond0", "up", "eth0"), ("lan1", one, "bond0"), ("lan2", other, "bond0")];
        foreach (var (name, state, above) in ports)
        {
            _folder.Script($"{name}/operstate", state);
            _folder.Script($"{above}/lower_{name}", "");
        }

        After(0, "up");

        Assert.Equal(code, After(5, "up"));
    }

    private string? After(int seconds, string state, string flags = "0x1003")
    {
        _time.Advance(TimeSpan.FromSeconds(seconds));
        _folder.Script("eth0/operstate", state);
        _folder.Script("eth0/flags", flags);
        return _carriers.Against("eth0")?.Code;
    }
}
