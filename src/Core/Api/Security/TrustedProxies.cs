using System.Net;
using Microkernel.Api.Audit;
using Microsoft.AspNetCore.Http;

namespace Microkernel.Api.Security;

/// <summary>
/// Finds the address of a caller behind a reverse proxy, for the audit trail and for the limits that each address has.
/// </summary>
internal sealed class TrustedProxies(IReadOnlyList<IPNetwork> networks)
{
    /// <summary>Returns whether an address is that of a trusted proxy.</summary>
    public bool Contains(string origin) =>
        networks.Count > 0 && IPAddress.TryParse(origin, out var address)
        && networks.Any(network => network.Contains(address));

    /// <summary>
    /// Handles a request. Who comes through a proxy is known by their token, never by a certificate of the proxy.
    /// </summary>
    public Task PassAsync(HttpContext context, RequestDelegate next)
    {
        if (!context.Request.IsHttps || context.Features.Get<Caller>() is not { } caller)
        {
            return next(context);
        }

        // nginx would hold back what streams send.
        if (!HttpProtocol.IsHttp2(context.Request.Protocol))
        {
            context.Response.Headers["X-Accel-Buffering"] = "no";
        }

        if (context.Request.Headers["X-Forwarded-For"] is { Count: > 0 } forwarded && Contains(caller.Origin))
        {
            context.Features.Set(Caller.Stranger(OriginOf(caller.Origin, forwarded.ToString())));
        }

        return next(context);
    }

    /// <summary>
    /// Each proxy appends whom it serves; what stands before the last address that is not trusted may be made up.
    /// </summary>
    private string OriginOf(string origin, string forwarded)
    {
        var hops = forwarded.Split(',', StringSplitOptions.TrimEntries);
        for (var hop = hops.Length - 1; hop >= 0 && Contains(origin)
            && IPAddress.TryParse(hops[hop], out var address); hop--)
        {
            origin = (address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address).ToString();
        }

        return origin;
    }
}
