using Microkernel.Driver.V1;

namespace Microkernel.Driver.Tests.Parameters;

public sealed class ParameterChangesTests
{
    [Fact]
    public void RestartsOnlyFor_AllOthersButSecrets_AreReloaded()
    {
        var agent = new Agent
        {
            Parameters =
            {
                new Parameter { Name = "device" }, new Parameter { Name = "size" },
                new Parameter { Name = "password", Secret = true },
            },
        }.RestartsOnlyFor("device");

        Assert.Equal("size", Assert.Single(agent.Parameters, parameter => parameter.Reloadable).Name);
    }

    [Theory]
    [InlineData("IP", false, false, "IP")]
    [InlineData("size", false, true, "size", "on.*.size")]
    [InlineData("lun.N.device", true, true, "lun.*.device", "on.*.lun.*.device")]
    public void NamesOf_Parameter_HasAnyTextWhereAUserChoosesIt(
        string name, bool isFamily, bool isPerNode, params string[] expected) => Assert.Equal(
            expected, ParameterPatterns.NamesOf(new Parameter { Name = name, Family = isFamily, PerNode = isPerNode }));
}
