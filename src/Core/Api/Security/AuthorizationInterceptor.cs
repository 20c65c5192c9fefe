using Grpc.AspNetCore.Server;
using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Api.Calls;
using Microkernel.Api.Probes;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Security.Identities;
using Microkernel.Security.Tls;
using Microkernel.Security.Tokens;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Microkernel.Api.Security;

/// <summary>
/// Authorizes each call by <see cref="AuthorizationPolicy"/> before its message is read. The caller was identified when
/// the connection was made, or sends a token with the call.
/// </summary>
internal sealed partial class AuthorizationInterceptor(
    ClusterTracker tracker, Sessions sessions, IncomingConnections connections, CallRateLimiter rateLimiter,
    SecurityMetrics metrics,
    TimeProvider time, ILogger<AuthorizationInterceptor> logger)
{
    private const string TokenScheme = "Bearer ";

    /// <summary>How often the token of an open stream is compared with the clock.</summary>
    private static readonly TimeSpan ExpiryInterval = TimeSpan.FromSeconds(1);

    /// <summary>How long a stream has to end in order before it is broken off.</summary>
    private static readonly TimeSpan EndTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Handles a request of the API's listeners.</summary>
    public Task PassAsync(HttpContext context, RequestDelegate next)
    {
        var path = context.Request.Path.Value ?? "";
        if (context.Features.Get<Caller>() is not { } caller)
        {
            // No caller was found out: it is the listener for Prometheus, orchestrators and load balancers.
            if (path is "/metrics" or ReadinessEndpoint.Path || ResourceHealthEndpoint.Serves(path)
                || path.StartsWith(ReadinessEndpoint.Path + "/", StringComparison.Ordinal))
            {
                return next(context);
            }

            context.Response.StatusCode = StatusCodes.Status404NotFound;
            return Task.CompletedTask;
        }
        var rule = AuthorizationPolicy.Find(path);
        if (rule is null)
        {
            return RefuseAsync(context, StatusCode.Unimplemented, $"{path} is not served");
        }

        if (!rateLimiter.TryTake(caller))
        {
            metrics.CallLimited(caller.Role);
            return RefuseAsync(context, StatusCode.ResourceExhausted,
                $"more than {CallRateLimiter.PerSecond} calls a second from {caller.Name}: call less often, or watch instead of asking");
        }
        if (rule.Allows(caller.Role))
        {
            return next(context);
        }

        if (caller.Role == Role.None && FromToken(context.Request.Headers.Authorization, caller.Origin) is { } named)
        {
            caller = named;
            context.Features.Set(named);
            if (rule.Allows(named.Role))
            {
                return IsStream(context) ? StreamAsync(context, named, next) : next(context);
            }
        }
        metrics.CallRefused(caller.Role);
        LogRefused(logger, path, caller.Name, caller.Role.Text(), caller.Origin);
        // What the certificate was judged by, this host's clock or a revocation, may change: the next call is judged
        // again.
        if (caller.Refusal != TlsRefusal.None)
        {
            context.Connection.RequestClose();
        }

        return caller.Role == Role.None
            ? RefuseAsync(context, StatusCode.Unauthenticated, context.Request.Headers.Authorization.Count > 0
                ? "the token is not valid: it has expired, was deleted, or is mistyped"
                : WhyUnknown(caller))
            : RefuseAsync(
                context, StatusCode.PermissionDenied,
                $"{caller.Name} is {caller.Role.Text()}, but this needs the role {Names(rule)}");
    }

    private static bool IsStream(HttpContext context) =>
        context.GetEndpoint()?.Metadata.GetMetadata<GrpcMethodMetadata>()?.Method.Type is not (null
            or MethodType.Unary);

    /// <summary>Serves a stream for as long as its token is good.</summary>
    private async Task StreamAsync(HttpContext context, Caller caller, RequestDelegate next)
    {
        string? authorization = context.Request.Headers.Authorization;
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        context.RequestAborted = ending.Token;
        var changed = new Signal();
        tracker.Changed += changed.Set;
        connections.CountFor(context.Connection.Id, caller);
        var call = next(context);
        try
        {
            while (!call.IsCompleted && FromToken(authorization, "") is not null)
            {
                await Task.WhenAny(call, changed.WaitAsync(ExpiryInterval, time, CancellationToken.None));
            }
        }
        finally
        {
            tracker.Changed -= changed.Set;
            connections.CountFor(context.Connection.Id, null);
        }
        if (call.IsCompleted)
        {
            await call;
            return;
        }
        await ending.CancelAsync();
        await call.WaitAsync(EndTimeout, time).Ended();
        var hasEnded = call.IsCompleted;
        if (!hasEnded)
        {
            context.Abort();
        }

        await call;
        var trailers = context.Response.HasStarted
            ? context.Features.Get<IHttpResponseTrailersFeature>()?.Trailers
            : context.Response.Headers;
        if (hasEnded && trailers is not null)
        {
            StatusMessage.Set(trailers, StatusCode.Unauthenticated, "the token has expired or was deleted");
        }
    }

    /// <summary>Finds who a token was given to; null when it is not good.</summary>
    private Caller? FromToken(string? authorization, string origin)
    {
        if (authorization is null || !authorization.StartsWith(TokenScheme, StringComparison.Ordinal))
        {
            return null;
        }

        TokenText token;
        try
        {
            token = TokenText.Parse(authorization[TokenScheme.Length..]);
        }
        catch (FormatException)
        {
            return null;
        }
        return sessions.FindToken(token.Id) is { } record &&
            TokenText.Matches(token.Secret, record.Hash.Span) && record.NotAfter.ToDateTimeOffset() > time.GetUtcNow()
            && RoleNames.Parse(record.Role) is { } role and not Role.Node
            ? new Caller(role, record.Name, "", origin) { Selector = record.Selector, Token = token.Id }
            : null;
    }

    private string WhyUnknown(Caller caller)
    {
        if (caller.Refusal == TlsRefusal.None)
        {
            return "this call needs a certificate or a token of the cluster";
        }

        var why = caller.Refusal == TlsRefusal.Revoked
            ? "was revoked"
            : $"has expired, or is not valid yet, by the clock of this node ({time.GetUtcNow():yyyy-MM-dd HH:mm} UTC)";
        return $"your certificate {why}: get another one on a node, as root, by 'mkctl cert issue NAME --role ROLE'";
    }

    private static string Names(MethodRule rule) => string.Join(
        " or ", RoleNames.All.Where(role => (rule.Roles & role) != 0).Select(RoleNames.Text));

    private static Task RefuseAsync(HttpContext context, StatusCode code, string detail)
    {
        // gRPC over HTTP/2: "Trailers-Only".
        context.Response.ContentType = "application/grpc";
        StatusMessage.Set(context.Response.Headers, code, detail);
        return Task.CompletedTask;
    }
}
