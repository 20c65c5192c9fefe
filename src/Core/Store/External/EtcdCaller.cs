using Grpc.Core;

namespace Microkernel.Store.External;

/// <summary>
/// Adds to each call what etcd expects: the credentials, and the demand that the member has a leader
/// (<c>WithRequireLeader</c> in etcd's own client).
/// </summary>
internal sealed class EtcdCaller(EtcdStoreOptions options)
{
    private readonly EtcdLogin _login = new(options);

    /// <summary>Calls a member; logs in first where that is needed, and again when the login has expired.</summary>
    public async Task<T> CallAsync<T>(EtcdMember member, EtcdCall<T> call, CancellationToken cancellationToken)
    {
        for (bool renewed = false; ; renewed = true)
        {
            var headers = new Metadata { { "hasleader", "true" } };
            var callOptions = new CallOptions(headers, cancellationToken: cancellationToken);
            string token = await _login.TokenAsync(member, callOptions);
            if (token.Length > 0)
            {
                headers.Add("token", token);
            }

            try
            {
                return await call(member.Invoker, callOptions);
            }
            catch (RpcException e) when (!renewed && EtcdFailure.IsOfLogin(e.Status.Detail) && _login.TryRenew(token))
            {
                // The token expired, or etcd's users were changed: nothing was done.
            }
        }
    }

    /// <summary>Forgets the login; tells whether there can be another.</summary>
    public bool TryRenewLogin() => _login.TryRenew();
}
