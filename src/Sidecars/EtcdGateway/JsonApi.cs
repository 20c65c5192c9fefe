using System.Collections.Concurrent;
using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Microsoft.AspNetCore.Http;
using static Microkernel.EtcdGateway.JsonMessages;

namespace Microkernel.EtcdGateway;

/// <summary>Answers etcd's JSON paths from the core's store. Clients recognize errors by etcd's exact words.</summary>
internal sealed class JsonApi(GatewaySettings settings, ChannelBase core, LeaseHolders holders, TimeProvider time)
{
    /// <summary>With <see cref="KeysMax"/>, it keeps a client from filling the cluster's store.</summary>
    public const int RequestBytesMax = 128 * 1024;

    private const int KeysMax = 256;
    private const int LeaseSecondsMax = 3600;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(7);

    private readonly KeyScope _scope = new(settings.Prefix);
    private readonly PrefixHistory _history = new(settings, core);
    private readonly KV.KVClient _keys = new(core);
    private readonly Lease.LeaseClient _leases = new(core);

    /// <summary>On a busy host, a client gives up before its token is derived, and would never get it.</summary>
    private readonly ConcurrentDictionary<string, string> _tokens = [];

    public async Task ServeAsync(HttpContext http)
    {
        http.Response.ContentType = "application/json";
        try
        {
            await http.Response.WriteAsync(await AnswerAsync(http));
        }
        catch (RpcException e)
        {
            // A core that restarts, or has no quorum, is a member that a client tries again.
            var isPassing = e.StatusCode is StatusCode.DeadlineExceeded or StatusCode.Cancelled or StatusCode.Internal;
            await WriteErrorAsync(
                http.Response, isPassing ? new(StatusCode.Unavailable, "etcdserver: request timed out") : e.Status);
        }
    }

    private async Task<string> AnswerAsync(HttpContext http) => http.Request.Path.Value switch
    {
        "/version" => """{"etcdserver":"3.5.0","etcdcluster":"3.5.0"}""",
        // Each client stays with the gateway of its own host.
        "/v3/cluster/member/list" => Format(new MemberListResponse
        {
            Members = { new Member { Name = "local", ClientURLs = { $"http://127.0.0.1:{settings.Port}" } } },
        }),
        "/v3/auth/authenticate" => Format(Authenticate(await ReadAsync<AuthenticateRequest>(http))),
        "/v3/kv/range" => await ForwardAsync<RangeRequest, RangeResponse>(http, _keys.RangeAsync),
        "/v3/kv/put" => await ForwardAsync<PutRequest, PutResponse>(http, _keys.PutAsync),
        "/v3/kv/deleterange" =>
            await ForwardAsync<DeleteRangeRequest, DeleteRangeResponse>(http, _keys.DeleteRangeAsync),
        "/v3/kv/txn" => await ForwardAsync<TxnRequest, TxnResponse>(http, _keys.TxnAsync),
        "/v3/lease/grant" => await ForwardAsync<LeaseGrantRequest, LeaseGrantResponse>(http, Grant),
        "/v3/lease/revoke" =>
            await ForwardAsync<LeaseRevokeRequest, LeaseRevokeResponse>(http, _leases.LeaseRevokeAsync),
        "/v3/lease/keepalive" => await KeepAliveAsync(http),
        "/v3/watch" => await WatchAsync(http),
        var path => throw Error(StatusCode.NotFound, $"this gateway does not serve {path}"),
    };

    private AuthenticateResponse Authenticate(AuthenticateRequest request)
    {
        var digest = GatewaySettings.HashOf($"{request.Name.Length} {request.Name}{request.Password}");
        var token = _tokens.GetValueOrDefault(digest)
            ?? GatewaySettings.TokenOf(settings.Prefix, request.Name, request.Password);
        return settings.Accepts(token)
            ? new AuthenticateResponse { Token = _tokens.GetOrAdd(digest, token) }
            : throw Error(StatusCode.InvalidArgument, "etcdserver: authentication failed, invalid user ID or password");
    }

    private async Task<T> AdmitAsync<T>(HttpContext http)
        where T : IMessage, new()
    {
        var token = http.Request.Headers.Authorization.ToString();
        if (!settings.Accepts(token))
        {
            throw token.Length == 0
                ? Error(StatusCode.InvalidArgument, "etcdserver: user name is empty")
                : Error(StatusCode.Unauthenticated, "etcdserver: invalid auth token");
        }

        var request = await ReadAsync<T>(http);
        if (!_scope.Allows(request))
        {
            throw Error(StatusCode.PermissionDenied, "etcdserver: permission denied");
        }

        await RequireServedAsync(http);
        var written = KeyScope.PartsOf(request).OfType<PutRequest>().Select(put => put.Key).ToList();
        if (written.Count > 0)
        {
            var all =
                new RangeRequest { Key = _scope.First, RangeEnd = _scope.End, KeysOnly = true, Serializable = true };
            var stored = (await _keys.RangeAsync(all, OptionsOf(http))).Kvs;
            if (stored.Select(pair => pair.Key).Union(written).Count() > Math.Max(KeysMax, stored.Count))
            {
                throw Error(StatusCode.FailedPrecondition, $"{settings.Prefix} may have at most {KeysMax} keys");
            }
        }

        return request;
    }

    private async Task<string> ForwardAsync<TRequest, TResponse>(
        HttpContext http, Func<TRequest, CallOptions, AsyncUnaryCall<TResponse>> call)
        where TRequest : IMessage, new()
        where TResponse : IMessage
    {
        var request = await AdmitAsync<TRequest>(http);
        var options = OptionsOf(http);
        var response = await AnswerLimit.CallAsync(request, () => call(request, options), _keys, options);
        if (response is LeaseGrantResponse granted)
        {
            holders.NoteRenewal(granted.ID);
        }

        // The call may have waited for a quorum that a recovery has brought.
        await RequireServedAsync(http);
        return Format(response);
    }

    private async Task RequireServedAsync(HttpContext http)
    {
        if (await _history.IsHeldAsync(OptionsOf(http)))
        {
            throw Error(StatusCode.Unavailable, "the cluster's store went back in time: see 'mkctl status'");
        }
    }

    private AsyncUnaryCall<LeaseGrantResponse> Grant(LeaseGrantRequest request, CallOptions options) =>
        request.TTL <= LeaseSecondsMax
            ? _leases.LeaseGrantAsync(new(request) { ID = _scope.LeaseId((uint)Random.Shared.NextInt64()) }, options)
            : throw Error(StatusCode.OutOfRange, $"TTL: got {request.TTL}, expected at most {LeaseSecondsMax} seconds");

    private async Task<string> KeepAliveAsync(HttpContext http)
    {
        var request = await AdmitAsync<LeaseKeepAliveRequest>(http);
        using var call = _leases.LeaseKeepAlive(OptionsOf(http));
        await call.RequestStream.WriteAsync(request);
        await call.RequestStream.CompleteAsync();
        var answers = await call.ResponseStream.ReadAllAsync().Select(FormatResult).ToListAsync();
        holders.NoteRenewal(request.ID);
        return string.Concat(answers);
    }

    private async Task<string> WatchAsync(HttpContext http)
    {
        var request = await AdmitAsync<WatchRequest>(http);
        using var call = new Watch.WatchClient(core).Watch(cancellationToken: http.RequestAborted);
        await call.RequestStream.WriteAsync(request);
        await foreach (var response in call.ResponseStream.ReadAllAsync())
        {
            await RequireServedAsync(http);
            await http.Response.WriteAsync(FormatResult(response));
            if (response.Canceled)
            {
                break;
            }
        }

        return "";
    }

    private CallOptions OptionsOf(HttpContext http) =>
        new(deadline: (time.GetUtcNow() + Patience).UtcDateTime, cancellationToken: http.RequestAborted);
}
