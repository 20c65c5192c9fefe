using Microkernel.Api.Objects;
using Microkernel.Driver.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Core.Tests.Fencing;

public class FenceParametersTests
{
    /// <summary>Required as fence_ipmilan and fence_heuristics_ping have it.</summary>
    private static readonly Agent Agent = new()
    {
        Parameters =
        {
            new Parameter { Name = "action", Required = true, DefaultValue = "reboot" },
            new Parameter { Name = "ip", Required = true },
            new Parameter { Name = "ipaddr", Required = true, Deprecated = true },
            new Parameter { Name = "ping_targets", Required = true, DefaultValue = "" },
            new Parameter { Name = "plug", Required = true },
            new Parameter { Name = "username" },
        },
    };

    [Theory]
    [InlineData("", "ip ping_targets")]
    [InlineData("ip username", "ping_targets")]
    [InlineData("ipaddr", "")]
    public void Missing_RequiredThatNothingGives_IsNamed(string given, string missing) => Assert.Equal(
        missing, string.Join(' ', FenceParameters.Missing(Agent, given.Split(' ').ToHashSet())));

    [Fact]
    public void Given_DeviceAndItsLevels_Count()
    {
        var device = new Object
        {
            Metadata = new ObjectMeta { Name = "d" },
            FenceDevice = new FenceDeviceSpec { Agent = "fence_ipmilan", Parameters = { ["lanplus"] = "1" } },
        };
        var level = new Object
        {
            FencingLevel = new FencingLevelSpec
            {
                Devices =
                {
                    new FencingStep { Device = "d", Parameters = { ["ip"] = "10.0.0.9" } },
                    new FencingStep { Device = "other", Parameters = { ["port"] = "1" } },
                },
            },
        };

        Assert.Equal(["ip", "lanplus"], FenceParameters.Given(device, [level, device]).Order(StringComparer.Ordinal));
    }
}
