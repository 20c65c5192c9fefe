using Microkernel.EndToEnd.Demo;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>Base of tests on what runs in several instances, or changes its node alive.</summary>
public abstract class InstancesTest : ClusterTest
{
    /// <summary>Declares one of <c>samples/instances</c>.</summary>
    protected static async Task ApplyAsync(TestCluster<WebStack> running, string sample) =>
        (await running.Observer.MkctlAsync("apply", "-f", Scenario.Sample($"instances/{sample}"))).EnsureSuccess();

    /// <summary>Declares what a manifest says.</summary>
    protected static async Task DeclareAsync(TestCluster<WebStack> running, string manifest)
    {
        await running.Observer.ApplyAsync(manifest);
    }

    /// <summary>Returns the node of the one promoted instance; null when there is none, or another one acts.</summary>
    protected static string? PromotedNode(GetStatusResponse status, string resource)
    {
        var instances = Find(status, resource).Instances;
        return instances.All(i => i.State == RunState.Started) && instances.Count(i => i.Promoted) == 1
            ? instances.Single(i => i.Promoted).Node
            : null;
    }

    /// <summary>Returns how a resource stands.</summary>
    protected static ResourceStatus Find(GetStatusResponse status, string resource) =>
        status.Resources.FirstOrDefault(r => r.Name == resource) ?? new ResourceStatus();

    /// <summary>Returns whether a resource has started, and nowhere but on some nodes.</summary>
    protected static bool RunsOn(GetStatusResponse status, string resource, params string[] nodes) =>
        Find(status, resource).State == RunState.Started
        && Find(status, resource).Nodes.Order().SequenceEqual(nodes.Order());

    /// <summary>Returns whether an event tells that an operation began on a node.</summary>
    protected static bool IsBeginOf(Event happened, string operation, string resource, string node) =>
        happened.Code == "OperationStarted" && happened.Node == node && happened.About?.Name == resource
        && happened.Facts.TryGetValue("operation", out var found) && found == operation;
}
