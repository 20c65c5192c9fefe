using Grpc.Core;
using Microkernel.V1;

namespace Microkernel.Api.Admitting;

/// <summary>A refusal, with the impacts that a preview shows beside it, and that preview's digest.</summary>
internal sealed class RefusalException(RpcException error, List<Impact> impacts, Lazy<string> digest)
    : RpcException(error.Status, error.Trailers)
{
    public Assessment Assessment => new() { Impacts = { impacts } };

    public string Digest => digest.Value;
}
