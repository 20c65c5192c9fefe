namespace Microkernel.Driver.Tests.Parameters;

public sealed class ParameterReaderTests
{
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    [Fact]
    public void Value_ForOneNode_CountsThereAlone()
    {
        (string, string)[] given = [("miimon", "100ms"), ("on.vapp1.lan.miimon", "250ms")];

        Assert.Equal("250ms", Read("vapp1.lan", given).Text("miimon"));
        Assert.Equal("100ms", Read("vapp2.lan", given).Text("miimon"));
    }

    [Fact]
    public void Family_OfSeveralMembers_IsReadByMember()
    {
        var reader = Read(
            "n1", ("lun.1.device", "/dev/sdb"), ("lun.3.device", "/dev/sdc"), ("on.n1.lun.3.device", "/dev/sdd"),
            ("option.node.session.iscsi.InitialR2T", "No"));

        Assert.Equal(["1", "3"], reader.Members("lun"));
        Assert.Equal("/dev/sdd", reader.Required("lun.3.device"));
        Assert.Equal(
            KeyValuePair.Create("node.session.iscsi.InitialR2T", "No"), Assert.Single(reader.Family("option")));
    }

    [Theory]
    [InlineData("1m30s", 90_000)]
    [InlineData("500ms", 500)]
    [InlineData("20", 20_000)]
    [InlineData("5 min", 300_000)]
    public void Duration_InEachForm_IsRead(string text, int milliseconds) =>
        Assert.Equal(TimeSpan.FromMilliseconds(milliseconds), Read("n1", ("t", text)).Duration("t", default, Day));

    [Theory]
    [InlineData("1m30")]
    [InlineData("soon")]
    [InlineData("-1s")]
    [InlineData("2d")]
    public void Duration_OutOfForm_IsRefusedByName(string text) => Assert.Equal(
        $"parameters[\"t\"]: got \"{text}\", expected a time from 0s to 1d",
        Assert.Throws<AgentArgumentException>(() => Read("n1", ("t", text)).Duration("t", default, Day)).Message);

    [Fact]
    public void Value_ForOneNodeAndWrong_IsRefusedAsItWasGiven() => Assert.Equal(
        "parameters[\"on.n1.lun.1.read-only\"]: got \"perhaps\", expected true or false",
        Assert.Throws<AgentArgumentException>(
            () => Read("n1", ("on.n1.lun.1.read-only", "perhaps")).Flag("lun.1.read-only")).Message);

    [Fact]
    public void SecretValue_Wrong_IsNotShown()
    {
        var given = new AgentParameters(
            new Dictionary<string, string>(), new Dictionary<string, string> { ["pin"] = "hunter2" });

        var refusal = Assert.Throws<AgentArgumentException>(() => new ParameterReader(given, "n1").Number("pin", 0, 9));
        Assert.Equal("parameters[\"pin\"]: got a secret value, expected a whole number from 0 to 9", refusal.Message);
    }

    [Fact]
    public void Value_Missing_IsAskedForByName() => Assert.Equal(
        "parameters[\"iqn\"]: must be given",
        Assert.Throws<AgentArgumentException>(() => Read("n1").Required("iqn")).Message);

    private static ParameterReader Read(string node, params (string Name, string Value)[] given) => new(
        new AgentParameters(
            given.ToDictionary(pair => pair.Name, pair => pair.Value), new Dictionary<string, string>()),
        node);
}
