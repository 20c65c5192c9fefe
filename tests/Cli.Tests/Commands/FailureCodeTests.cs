using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Cli.Connection;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Commands;

public sealed class FailureCodeTests
{
    [Theory]
    [InlineData(StatusCode.PermissionDenied, true)]
    [InlineData(StatusCode.Unauthenticated, true)]
    [InlineData(StatusCode.FailedPrecondition, false)]
    public void Refusal_OfTheCaller_IsToldFromOthersByItsStatus(StatusCode code, bool isDenied) =>
        Assert.Equal(isDenied, Translate(new RpcException(new Status(code, "no"))).IsDenied);

    [Fact]
    public void Refusal_WithACode_KeepsItWhateverItsWords()
    {
        var status = new Google.Rpc.Status
        {
            Code = (int)StatusCode.FailedPrecondition,
            Message = "not now",
            Details = { Any.Pack(new CallFailure { Code = CallFailureCode.HostBusy }) },
        };

        Assert.Equal(CallFailureCode.HostBusy, Translate(status.ToRpcException()).Code);
    }

    private static CommandFailure Translate(RpcException error) => Assert.IsType<CommandFailure>(
        RpcFailures.Translate(error, ServerAddress.Default, TimeSpan.Zero, isRead: false));
}
