using System.Net;
using Microkernel.Cli.Doctor;

namespace Microkernel.Cli.Tests.Commands;

public sealed class AddressCheckTests
{
    [Theory]
    [InlineData("10.0.0.1:7400,[fd00::1]:7400", false, true)]
    [InlineData("10.0.0.1:7400", true, false)]
    [InlineData("10.0.0.1:7400,10.9.0.1:7400", false, false)]
    [InlineData("node1:7400", false, false)]
    public void Host_WithoutItsAddressesAndAQuorum_IsReported(string first, bool quorate, bool isReported) =>
        Assert.Equal(
            isReported,
            AddressCheck.Look(first.Split(','), [IPAddress.Parse("10.9.0.1")], new() { Quorate = quorate }).Any());
}
