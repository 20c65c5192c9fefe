using Microkernel.Api.Audit;
using Microkernel.Api.Security;
using Microkernel.Kernel.Configuration;
using Microsoft.AspNetCore.Http;

namespace Microkernel.Api.WebConsole;

/// <summary>
/// Lets the page of another node call this one when its own has failed (CORS). Pages have any origin behind a proxy, so
/// all are answered, and each counts by its token alone: a foreign page has none.
/// </summary>
internal static class CrossOrigin
{
    /// <summary>nginx takes 4 KiB for all headers of an answer.</summary>
    private const int OriginsLengthMax = 2000;

    /// <summary>Handles a request of the API's listeners.</summary>
    public static Task PassAsync(HttpContext context, RequestDelegate next)
    {
        var request = context.Request;
        var headers = context.Response.Headers;
        if (request.Headers.Origin.Count == 0 || !request.IsHttps || context.Features.Get<Caller>() is not { } caller ||
            string.Equals(request.Headers.Origin, $"https://{request.Host}", StringComparison.OrdinalIgnoreCase))
        {
            return next(context);
        }

        // A browser shows its certificate whichever page calls.
        context.Features.Set(Caller.Stranger(caller.Origin));
        // Nor shall a foreign page try passwords from the browsers of its visitors.
        if (AuthorizationPolicy.Find(request.Path.Value ?? "") is not { Anyone: false })
        {
            return next(context);
        }

        headers.AccessControlAllowOrigin = "*";
        headers.AccessControlExposeHeaders = "grpc-status, grpc-message, grpc-status-details-bin";
        if (!HttpMethods.IsOptions(request.Method))
        {
            return next(context);
        }

        headers.AccessControlAllowHeaders = "authorization, content-type, grpc-timeout, x-grpc-web, x-user-agent";
        headers.AccessControlMaxAge = "3600";
        context.Response.StatusCode = StatusCodes.Status204NoContent;
        return Task.CompletedTask;
    }

    /// <summary>
    /// Returns the origins of members for a content security policy, each after a blank. It has no form for IPv6
    /// addresses.
    /// </summary>
    public static string OriginsOf(IEnumerable<ClusterMember> members)
    {
        var all = string.Concat(members
            .SelectMany(member =>
                member.Addresses.SelectMany(address => (string[])[address, $"{member.Name}:{address.Split(':')[^1]}"]))
            .Where(address => address.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-' or ':'))
            .Distinct().Select(address => $" https://{address}"));
        return all.Length <= OriginsLengthMax ? all : all[..all.LastIndexOf(' ', OriginsLengthMax)];
    }
}
