using Microkernel.Api.Audit;
using Microkernel.Api.Configuration;
using Microkernel.Api.Security;
using Microkernel.Kernel.State;
using Microkernel.WebConsole;
using Microsoft.AspNetCore.Http;

namespace Microkernel.Api.WebConsole;

/// <summary>Gives browsers the console's files on the API's listeners, at the rate that each caller has.</summary>
internal sealed class ConsoleFiles(CoreOptions options, CallRateLimiter rateLimiter, MemberDirectory members)
{
    private readonly ConsoleFolder _folder = new(options.ConsoleDirectory);

    /// <summary>Handles a request: every GET is for a file, as calls are all POST.</summary>
    public Task PassAsync(HttpContext context, RequestDelegate next)
    {
        if (!HttpMethods.IsGet(context.Request.Method) || context.Features.Get<Caller>() is not { } caller)
        {
            return next(context);
        }

        if (rateLimiter.TryTake(caller))
        {
            return _folder.AnswerAsync(context, CrossOrigin.OriginsOf(members.All));
        }

        context.Response.StatusCode = StatusCodes.Status429TooManyRequests;
        return Task.CompletedTask;
    }
}
