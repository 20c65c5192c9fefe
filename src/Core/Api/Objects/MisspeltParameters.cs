using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Objects;

/// <summary>
/// Finds new parameters that an agent does not list, but that resemble one that it does. Other unknown names only get
/// a warning, because agents take more than they list. Pure.
/// </summary>
internal static class MisspeltParameters
{
    /// <param name="next">A resource or a fence device.</param>
    /// <param name="stored">Its earlier version, whose parameters have been accepted; null if it is new.</param>
    /// <param name="agent">What its agent says of itself.</param>
    public static IEnumerable<FieldProblem> Of(Object next, Object? stored, AgentInfo agent)
    {
        var accepted = stored is not null && AgentOf(stored) == AgentOf(next) ? NamesOf(stored) : [];
        var listed = agent.Parameters.Where(one => !one.Family).Select(one => one.Name).ToList();
        // A name with a dot belongs to a family or is for one node. Fence agents take hyphens for underscores.
        return
            from name in NamesOf(next).Except(accepted)
            where !name.Contains('.', StringComparison.Ordinal) && !listed.Contains(name)
            where next.FenceDevice is null || !listed.Contains(name.Replace('-', '_'))
            let meant = NearestName.Find(name, listed)
            where meant is not null
            select new FieldProblem(
                next.KindName(), next.Name(), $"spec.parameters.{name}", null,
                $"{AgentOf(next)} has no parameter {name}, but it has {meant}");
    }

    private static string AgentOf(Object item) => item.Resource?.Agent ?? item.FenceDevice.Agent;

    private static IEnumerable<string> NamesOf(Object item) => item.Resource is { } resource
        ? resource.Parameters.Keys.Concat(resource.SecretParameters.Keys)
        : item.FenceDevice.Parameters.Keys.Concat(item.FenceDevice.SecretParameters.Keys);
}
