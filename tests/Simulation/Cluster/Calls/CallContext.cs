using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Security.Identities;
using Microsoft.AspNetCore.Http;

namespace Simulation.Cluster.Calls;

/// <summary>A call as its server sees it.</summary>
internal sealed class CallContext(string method, CancellationToken ct) : ServerCallContext
{
    protected override string MethodCore => method;

    /// <summary>The audit trail looks for the caller where ASP.NET Core keeps it.</summary>
    protected override IDictionary<object, object> UserStateCore =>
        field ??= new Dictionary<object, object> { ["__HttpContext"] = AsAdministrator() };

    protected override string HostCore => "simulated";

    protected override string PeerCore => "simulated";

    protected override DateTime DeadlineCore => DateTime.MaxValue;

    protected override Metadata RequestHeadersCore { get; } = [];

    protected override CancellationToken CancellationTokenCore => ct;

    protected override Metadata ResponseTrailersCore { get; } = [];

    protected override Status StatusCore { get; set; }

    protected override WriteOptions? WriteOptionsCore { get; set; }

    protected override AuthContext AuthContextCore { get; } = new("", []);

    protected override ContextPropagationToken CreatePropagationTokenCore(ContextPropagationOptions? options) =>
        throw new NotSupportedException();

    protected override Task WriteResponseHeadersAsyncCore(Metadata responseHeaders) => Task.CompletedTask;

    private static DefaultHttpContext AsAdministrator()
    {
        var context = new DefaultHttpContext();
        context.Features.Set(new Caller(Role.Admin, "root", "", "local"));
        return context;
    }
}
