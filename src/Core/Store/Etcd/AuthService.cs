using Etcdserverpb;
using Grpc.Core;

namespace Microkernel.Store.Etcd;

/// <summary>
/// etcd's Auth service, of which its clients need the answer that there are no users: they continue without.
/// </summary>
internal sealed class AuthService : Auth.AuthBase
{
    public override Task<AuthenticateResponse> Authenticate(AuthenticateRequest request, ServerCallContext context) =>
        throw new RpcException(
            new Status(StatusCode.FailedPrecondition, "etcdserver: authentication is not enabled"));
}
