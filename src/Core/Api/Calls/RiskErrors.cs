using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.V1;

namespace Microkernel.Api.Calls;

/// <summary>Builds the refusal that a request's <c>force</c> overrides.</summary>
internal static class RiskErrors
{
    private const string Hint = ", or use --force";
    private const string More = " Read all of it with --dry-run --force";

    public static RpcException Of(params IReadOnlyList<string> risks)
    {
        var all = risks is [var only]
            ? only
            : $"there are {risks.Count} risks: " + string.Join(". ", risks.Select((risk, at) => $"({at + 1}) {risk}"));
        var shortened = StatusMessage.Shorten(all, ErrorTruncation.MessageMax - Hint.Length - More.Length);
        shortened += shortened == all ? "" : More;
        return new Google.Rpc.Status
        {
            Code = (int)StatusCode.FailedPrecondition,
            Message = shortened + Hint,
            Details = { Any.Pack(new ForcibleRisk { Reason = shortened }) },
        }.ToRpcException();
    }
}
