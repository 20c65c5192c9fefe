namespace Microkernel.EndToEnd.Tests;

public sealed class HarmLogTests
{
    [Theory]
    [InlineData("FencingStarted: fencing n1: it does not respond on any ring", null)]
    [InlineData("FencingStarted: fencing n2: it does not respond on any ring", Harm.Fencing)]
    [InlineData("MK-RESOURCE-MULTIPLE: db is active on n1, n2", Harm.SecondCopy)]
    [InlineData("Internal error in TransitionExecutor", Harm.InternalError)]
    [InlineData("Start db: it should be running and is not", null)]
    public void Line_AfterAPowerCutOfN1_IsJudgedOnce(string line, Harm? expected)
    {
        using var folder = new TestFolder();
        var faults = new InjectedFaults();
        faults.NotePowerCut("n1");
        var log = new HarmLog([folder.Path], faults);

        File.WriteAllLines(folder.File("microkerneld.log"), [line]);

        Assert.Equal(expected, log.ReadNew().Select(one => (Harm?)one.Harm).SingleOrDefault());
        Assert.Empty(log.ReadNew());
    }
}
