using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Api.Services;
using Microkernel.V1;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using Role = Microkernel.Security.Identities.Role;

namespace Simulation.Cluster.Scenarios;

/// <summary>Labels limit what a team does and reads.</summary>
internal static class Scopes
{
    [Scenario(2)]
    public static void Restarter_RestartsAndReadsTheEventsOfItsOwnResourcesAlone(Script script)
    {
        script.Rest();
        script.Change(Kind.Resource, "mail", found => found.Metadata.Labels["team"] = "office");
        script.World.Harm.Changed();
        var (host, call, events) = (script.Leader, Call, new Events());
        call.GetHttpContext().Features.Set(
            new Caller(Role.ResourceRestarter, "anna", "", "local") { Selector = "team=office" });

        var refusal = Outcomes.FailureOf(
            () => script.Ask(host, core => core.Operations.Restart(new() { Resources = { "shop" } }, call)));
        script.Ask(host, core => core.Operations.Restart(new() { Resources = { "mail" } }, call));
        script.Wait(10);
        script.Ask(host, async core =>
        {
            await core.Create<EventServiceImpl>().ListEvents(new(), events, call);
            return true;
        });

        Expect(refusal?.StatusCode == StatusCode.PermissionDenied);
        Expect(events.Exists(one => one.Code == "RestartRequested"));
        Expect(events.TrueForAll(one => one.About.Name == "mail"));
    }

    private sealed class Events : List<Event>, IServerStreamWriter<ListEventsResponse>
    {
        public WriteOptions? WriteOptions { get; set; }

        public Task WriteAsync(ListEventsResponse message) => WriteAsync(message, CancellationToken.None);

        public Task WriteAsync(ListEventsResponse message, CancellationToken cancellationToken)
        {
            Add(message.Event);
            return Task.CompletedTask;
        }
    }
}
