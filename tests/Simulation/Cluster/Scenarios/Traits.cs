using Grpc.Core;
using Microkernel.Api.Objects;
using Microkernel.Driver.V1;
using Microkernel.Manifests;
using Microkernel.V1;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Scenarios;

/// <summary>What drivers declare of their agents decides which configurations are refused.</summary>
internal static class Traits
{
    private const string Agent = "model:array";
    private const string Conflict = "uses this array too";

    private static readonly AgentTraits TakesAnArray = new()
    {
        ExclusiveUses = { new ExclusiveUse { Kind = "array", Parameters = { "uuid" }, SharedIf = { "mode=shared" } } },
    };

    [Scenario(3)]
    public static void ExclusiveUse_ThatADriverDeclares_IsEnforcedAlsoWithoutThatDriver(Script script)
    {
        script.Settle();
        var (first, second) = (script.World.Hosts[0], script.World.Hosts[1]);
        first.Traits[Agent] = TakesAnArray;

        Expect(Refusal(script, first, Array("one"), Array("two")).Contains(Conflict, StringComparison.Ordinal));
        Expect(first.Core!.Snapshot.AgentTraits.IsEmpty);
        Expect(Refusal(script, first, Array("one")) == "");
        script.Wait(2);

        // The driver of the second host is of an earlier version.
        Expect(Refusal(script, second, Array("two")).Contains(Conflict, StringComparison.Ordinal));
        Expect(Refusal(script, second, Array("two", ", mode: shared")) == "");
    }

    [Scenario(3)]
    public static void ExclusiveUse_OfAnAgentThatOnlyAnotherNodeHas_IsEnforced(Script script)
    {
        script.Settle();
        var (first, second) = (script.World.Hosts[0], script.World.Hosts[1]);
        first.Traits[Agent] = TakesAnArray;
        script.World.Hosts.Where(host => host != first).ToList().ForEach(host => host.Missing.Add(Agent));

        Expect(Refusal(script, second, Array("one"), Array("two")).Contains(Conflict, StringComparison.Ordinal));
    }

    [Scenario(3)]
    public static void ExclusiveUse_OfACommonAgent_IsEnforcedThoughNoDriverDeclaresIt(Script script)
    {
        script.Settle();
        const string Disk = "agent: 'ocf:heartbeat:Filesystem', parameters: { device: /dev/sdb1 }";

        Expect(Refusal(script, script.Leader, Resource("one", Disk), Resource("two", Disk))
            .Contains("uses this disk too", StringComparison.Ordinal));
    }

    private static string Array(string name, string more = "") =>
        Resource(name, $"agent: '{Agent}', parameters: {{ uuid: a1{more} }}");

    private static string Resource(string name, string spec) =>
        $"{{ kind: Resource, metadata: {{ name: {name} }}, spec: {{ targetRole: Stopped, {spec} }} }}";

    /// <summary>Applies manifests; answers why they are refused, or nothing.</summary>
    private static string Refusal(Script script, SimulatedHost host, params string[] manifests)
    {
        var request = new ApplyRequest
        {
            Objects = { ManifestReader.Read(string.Join("\n---\n", manifests)).Select(manifest => manifest.Object) },
        };
        try
        {
            script.Ask(host, core => core.Get<ObjectWriter>().ApplyAsync(request, audit: null, core.Process.Ended));
            return "";
        }
        catch (RpcException e)
        {
            return e.Status.Detail;
        }
    }
}
