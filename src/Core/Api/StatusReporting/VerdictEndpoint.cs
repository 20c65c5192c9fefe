using Microkernel.Api.Probes;
using Microkernel.Model.Verdicts;
using Microkernel.V1;
using Microsoft.AspNetCore.Http;

namespace Microkernel.Api.StatusReporting;

/// <summary>
/// The verdicts for plain HTTP monitors: <c>/ready/cluster</c>, <c>/ready/resource/NAME</c> and
/// <c>/ready/node/NAME</c>. Callers need no credentials, so they get one word and no reason.
/// </summary>
internal sealed class VerdictEndpoint(StatusFeed feed)
{
    public async Task AnswerAsync(HttpContext context)
    {
        var (code, text) = Answer(await feed.NextAsync(context.RequestAborted), context.Request.Path.Value!);
        await ResourceHealthEndpoint.WriteAsync(context, code, text);
    }

    public static (int Code, string Text) Answer(GetStatusResponse status, string path) => path.Split('/') switch
    {
        [_, _, "cluster"] => status.Health.Severity switch
        {
            Severity.Info => (StatusCodes.Status200OK, "ok"),
            Severity.Warning => (StatusCodes.Status200OK, "warning"),
            _ => (StatusCodes.Status503ServiceUnavailable, "critical"),
        },
        [_, _, "resource", var name] => Worst(status.Resources
            .Where(one => one.Name == name || (name.Length > 0 && one.Group == name)).Select(one => one.Verdict)),
        [_, _, "node", var name] => Worst(status.Nodes.Where(node => node.Name == name).Select(node => node.Verdict)),
        _ => (StatusCodes.Status404NotFound, "expected /ready/cluster, /ready/resource/NAME or /ready/node/NAME"),
    };

    private static (int, string) Worst(IEnumerable<Verdict> verdicts) =>
        verdicts.MaxBy(one => (one.Availability == Availability.Down, one.Availability))?.Availability is { } worst
            ? (worst.Serves() ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable, worst.Word())
            : (StatusCodes.Status404NotFound, "nothing has that name");
}
