using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.V1;

namespace Microkernel.Api.Calls;

/// <summary>Builds the refusal that a request's <c>force</c> overrides.</summary>
internal static class RiskErrors
{
    private const string Hint = ", or use --force";

    public static RpcException Of(string reason)
    {
        var shortened = StatusMessage.Shorten(reason, ErrorTruncation.MessageMax - Hint.Length);
        return new Google.Rpc.Status
        {
            Code = (int)StatusCode.FailedPrecondition,
            Message = shortened + Hint,
            Details = { Any.Pack(new ForcibleRisk { Reason = shortened }) },
        }.ToRpcException();
    }
}
