using Microkernel.Driver;
using Microkernel.Drivers.Iscsi.Targets;
using Microkernel.Drivers.Iscsi.Targets.Lio;

namespace Microkernel.Drivers.Iscsi.Tests.Targets;

public sealed class TargetSpecTests
{
    private const string Iqn = "iqn.2026-01.org.example:disk";

    [Fact]
    public void Serial_NotGiven_IsTheSameOnEachNode()
    {
        var first = Read("n1", ("iqn", Iqn), ("lun.1.device", "/dev/sdb"));
        var second = Read("n2", ("iqn", Iqn), ("lun.1.device", "/dev/sdb"), ("on.n2.lun.1.device", "/dev/sdc"));

        Assert.Equal("/dev/sdc", second.Luns[0].Device);
        Assert.Equal(first.Luns[0].Serial, second.Luns[0].Serial);
        Assert.NotEqual(first.Luns[0].Serial, Read("n1", ("iqn", Iqn), ("lun.2.device", "/dev/sdb")).Luns[0].Serial);
    }

    [Theory]
    [InlineData("iqn", "disk", "parameters[\"iqn\"]: got \"disk\", expected a name as iqn.2026-01.org.example:disk")]
    [InlineData(
        "lun.1.device", "sdb",
        "parameters[\"lun.1.device\"]: got \"sdb\", expected the absolute path of a disk or a file")]
    [InlineData("lun.x.device", "/dev/sdb", "parameters[\"lun.x\"]: expected the number of a LUN, 0 to 255")]
    [InlineData(
        "portals", "san1",
        "parameters[\"portals\"]: got \"san1\", expected addresses such as 10.0.0.1:3260 or [fd00::1]:3260; "
        + "\"san1\" is not one")]
    [InlineData("user", "guest", "parameters[\"password\"]: must be given with user")]
    [InlineData("option.../enable", "0", "parameters[\"option.../enable\"]: expected the name of a setting")]
    [InlineData(
        "initiators", "10.0.0.1",
        "parameters[\"initiators\"]: LIO admits initiators by name, and \"10.0.0.1\" is not a name "
        + "(implementation tgt differs)")]
    public void Parameter_ThatCannotBe_IsRefusedByName(string name, string value, string message)
    {
        var given = new Dictionary<string, string> { ["iqn"] = Iqn, ["lun.1.device"] = "/dev/sdb", [name] = value };

        var refusal = Assert.Throws<AgentArgumentException>(() => new LioTarget(new ConfigTree("/"), new LioModules())
            .Check(Read("n1", [.. given.Select(pair => (pair.Key, pair.Value))])));
        Assert.Equal(message, refusal.Message);
    }

    [Theory]
    [InlineData("/srv/disk.img", true)]
    [InlineData("/dev/loop0", false)]
    public void ReadOnlyLun_ThatLioWouldLeaveWritable_IsRefused(string device, bool isRefused)
    {
        var spec = Read("n1", ("iqn", Iqn), ("lun.1.device", device), ("lun.1.read-only", "true"));

        var refusal = Record.Exception(
            () => new LioTarget(new ConfigTree("/"), new LioModules()).CheckProtection(spec));

        Assert.Equal(isRefused, refusal is AgentArgumentException);
    }

    private static TargetSpec Read(string node, params (string Name, string Value)[] given) =>
        TargetSpecReader.Read(new ParameterReader(
            new AgentParameters(
                given.ToDictionary(pair => pair.Name, pair => pair.Value), new Dictionary<string, string>()),
            node));
}
