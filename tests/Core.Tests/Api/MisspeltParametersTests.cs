using Microkernel.Api.Objects;
using Microkernel.V1;

namespace Microkernel.Core.Tests.Api;

public sealed class MisspeltParametersTests
{
    private static readonly AgentInfo Agent = new()
    {
        Parameters =
        {
            new AgentParameter { Name = "cidr_netmask" }, new AgentParameter { Name = "address" },
            new AgentParameter { Name = "address.N", Family = true },
        },
    };

    [Theory]
    [InlineData("cidr_netmsk", true)]
    [InlineData("cidr-netmask", true)]
    [InlineData("cidr_netmask", false)]
    [InlineData("address.1", false)]
    [InlineData("trace_ra", false)]
    public void Parameter_OfAResource_IsMisspeltOnlyIfItResemblesAListedOne(string name, bool isMisspelt) =>
        Assert.Equal(isMisspelt, MisspeltParameters.Of(Resource(name), null, Agent).Any());

    [Theory]
    [InlineData("cidr_netmsk", true)]
    [InlineData("cidr-netmask", false)]
    public void Parameter_OfAFenceDevice_MayHaveHyphens(string name, bool isMisspelt)
    {
        var device = new V1.Object { Metadata = new(), FenceDevice = new() { Parameters = { [name] = "1" } } };

        Assert.Equal(isMisspelt, MisspeltParameters.Of(device, null, Agent).Any());
    }

    [Fact]
    public void Parameter_ThatIsStoredAlready_IsAccepted() =>
        Assert.Empty(MisspeltParameters.Of(Resource("cidr_netmsk"), Resource("cidr_netmsk"), Agent));

    private static V1.Object Resource(string parameter) =>
        new() { Metadata = new() { Name = "ip" }, Resource = new() { Parameters = { [parameter] = "24" } } };
}
