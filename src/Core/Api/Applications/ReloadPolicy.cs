using Microkernel.Kernel.State;
using Microkernel.Model.Agents;
using Microkernel.Node.V1;

namespace Microkernel.Api.Applications;

/// <summary>Decides whether an instance may be reloaded, or restarted while its dependents run. Pure.</summary>
internal static class ReloadPolicy
{
    /// <summary>Returns why not; null if it may.</summary>
    public static string? Against(ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord? record, bool restarts)
    {
        var declared = snapshot.DeclarationOf(at.Resource);
        if (declared is null || record is not { State: RecordedState.Started, MigratedTo: "", ExpectedFrom: "" })
        {
            return $"it does not run on {at.Node}";
        }

        return !snapshot.IsManagedOn(declared, at.Node) ? "it is not managed, or in maintenance"
            : snapshot.IsDisabled(declared) || snapshot.DigestOf(declared) != record.Digest
                ? "the cluster is about to apply a change to it"
            : restarts ? AgainstRestart(snapshot, declared)
            : null;
    }

    private static string? AgainstRestart(ClusterSnapshot snapshot, V1.Object declared)
    {
        var name = declared.Metadata.Name;
        if (snapshot.CloneOf(name)?.Promotable is not null)
        {
            return "it has a promoted role";
        }

        var dependent = ActiveState.Anywhere(snapshot).Select(copy => copy.Key.Resource)
            .FirstOrDefault(other => snapshot.DependenciesOf(other).Contains(name));
        return dependent is null || IsDaemon(declared.Resource.Agent, snapshot.Agents)
            ? null
            : $"{dependent} depends on it, and only a daemon can be restarted below a running resource";
    }

    /// <summary>A service whose disk is gone would write into the bare mount point.</summary>
    private static bool IsDaemon(string agent, AgentTraitsTable agents) =>
        agents.Has(agent, traits => traits.RunsDaemon || traits.PackagedServices.Count > 0);
}
