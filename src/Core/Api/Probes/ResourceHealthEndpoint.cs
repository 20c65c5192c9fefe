using Microkernel.Kernel;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microsoft.AspNetCore.Http;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Probes;

/// <summary>
/// The plain HTTP health check for load balancers: whether a resource, or all of a group, is active or promoted on this
/// node. It answers from local state, so it needs no quorum.
/// </summary>
internal sealed class ResourceHealthEndpoint(ClusterTracker tracker, LocalResources local, NodeIdentity self)
{
    public const string Active = "/active/", Promoted = "/promoted/";

    public static bool Serves(string path) =>
        path.StartsWith(Active, StringComparison.Ordinal) || path.StartsWith(Promoted, StringComparison.Ordinal);

    public Task AnswerAsync(HttpContext context)
    {
        var (code, text) = Answer(context.Request.Path.Value!);
        return WriteAsync(context, code, text);
    }

    public static Task WriteAsync(HttpContext context, int code, string text)
    {
        context.Response.StatusCode = code;
        context.Response.ContentType = "text/plain";
        context.Response.Headers.CacheControl = "no-store";
        return HttpMethods.IsHead(context.Request.Method)
            ? Task.CompletedTask
            : context.Response.WriteAsync(text + "\n", context.RequestAborted);
    }

    internal (int Code, string Text) Answer(string path)
    {
        var promoted = path.StartsWith(Promoted, StringComparison.Ordinal);
        var name = path[(promoted ? Promoted : Active).Length..];
        var snapshot = tracker.Current;
        IReadOnlyList<string>? resources = snapshot.Find(Object.SpecOneofCase.Group, name) is { } group
            ? group.Group.Members
            : snapshot.Find(Object.SpecOneofCase.Resource, name) is not null ? [name]
            : null;
        if (resources is null)
        {
            return (StatusCodes.Status404NotFound, "there is no such resource or group");
        }

        var serving = local.MaybeActive().Where(one => IsServing(one.Record, promoted))
            .Select(one => InstanceNames.ResourceOf(one.Resource));
        var role = promoted ? "promoted" : "active";
        return resources.Except(serving).FirstOrDefault() is { } missing
            ? (StatusCodes.Status503ServiceUnavailable, $"{missing} is not {role} on {self.Node}")
            : (StatusCodes.Status200OK, $"{name} is {role} on {self.Node}");
    }

    /// <summary>It no longer serves from the moment that its stop or demotion begins.</summary>
    private static bool IsServing(ResourceRecord record, bool promoted) =>
        record is { State: RecordedState.Started, MigratedTo: "" }
        && record.Unfinished?.Order is not (PendingOrder.Start or PendingOrder.Stop) &&
        (!promoted
            || (record.Promoted && record.Unfinished?.Order is not (PendingOrder.Promote or PendingOrder.Demote)));
}
