using Grpc.Core;
using Microkernel.Core.Drivers;
using Microkernel.Security.Identities;

namespace Microkernel.Security.Tests.Authorization;

public sealed class AdminCommandsTests
{
    [Theory]
    [InlineData("admin-destroy", Role.Operator, StatusCode.PermissionDenied)]
    [InlineData("admin-destroy", Role.Admin, null)]
    [InlineData("admin-destroy", Role.Node, null)]
    [InlineData("verify", Role.Operator, null)]
    public void Command_ThatAnAgentReserves_IsRefusedToOperators(string command, Role role, StatusCode? code) =>
        Assert.Equal(code, RefusalOf(new() { Command = command }, role));

    [Fact]
    public void Command_InTheNameOfANode_IsRefusedToOperators() =>
        Assert.Equal(
            StatusCode.PermissionDenied, RefusalOf(new() { Command = "verify", AskingNode = "n1" }, Role.Operator));

    private static StatusCode? RefusalOf(V1.InstructResourceRequest request, Role role) =>
        ((RpcException?)Record.Exception(() => AdminCommands.Authorize(request, role)))?.StatusCode;
}
