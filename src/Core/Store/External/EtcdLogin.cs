using Etcdserverpb;
using Grpc.Core;

namespace Microkernel.Store.External;

/// <summary>Logs in with user and password, and keeps the token that etcd wants with each request.</summary>
internal sealed class EtcdLogin(EtcdStoreOptions options)
{
    private const string AuthenticationNotEnabled = "etcdserver: authentication is not enabled";
    private volatile string? _token = options.User.Length == 0 ? "" : null;

    /// <summary>Returns the token, which all members take; empty where none is needed.</summary>
    /// <param name="member">Who is asked for one if there is none.</param>
    /// <param name="call">How to ask.</param>
    /// <exception cref="RpcException">User or password are wrong, or the password cannot be read.</exception>
    public async Task<string> TokenAsync(EtcdMember member, CallOptions call)
    {
        if (_token is { } known)
        {
            return known;
        }

        var request = new AuthenticateRequest { Name = options.User, Password = ReadPassword() };
        try
        {
            var response = await new Auth.AuthClient(member.Invoker).AuthenticateAsync(request, call);
            return _token = response.Token;
        }
        catch (RpcException e) when (e.Status.Detail == AuthenticationNotEnabled)
        {
            return _token = "";
        }
    }

    /// <summary>Forgets a token that was refused; tells whether there can be another.</summary>
    /// <param name="refused">The token; null for whichever is in use.</param>
    public bool TryRenew(string? refused = null)
    {
        if (options.User.Length == 0)
        {
            return false;
        }

        if (refused is null || _token == refused)
        {
            _token = null;
        }

        return true;
    }

    private string ReadPassword()
    {
        try
        {
            return File.ReadAllText(options.PasswordFile).TrimEnd('\r', '\n');
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new RpcException(new Status(
                StatusCode.Unauthenticated,
                $"the password for etcd's user {options.User} cannot be read: {e.Message}"));
        }
    }
}
