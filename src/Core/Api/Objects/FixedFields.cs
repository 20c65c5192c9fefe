using Grpc.Core;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Objects;

/// <summary>Refuses to change what a resource's agent declares as fixed. Pure.</summary>
internal static class FixedFields
{
    /// <exception cref="RpcException">INVALID_ARGUMENT.</exception>
    public static void Check(Object? old, Object next, AgentTraitsTable agents)
    {
        if (old?.Resource is not { } before || before.Agent != next.Resource.Agent)
        {
            return;
        }

        var traits = agents.Of(before.Agent);
        // A resource that an earlier version has renamed may get its name back.
        var isRenamed = next.Name() != old.Name() && next.Name() != old.InstanceName();
        if (traits.FixedName && isRenamed)
        {
            throw CallErrors.Invalid(
                $"{old.Name()} cannot be renamed, because a resource of {before.Agent} is found by its name");
        }

        foreach (var name in traits.FixedParameters)
        {
            var value = next.Resource.Parameters.GetValueOrDefault(name, "");
            if (before.Parameters.TryGetValue(name, out var declared) && value != declared)
            {
                throw CallErrors.Invalid(
                    $"{old.Title()}: spec.parameters.{name}", value,
                    $"'{declared}', because {before.Agent} cannot change it. Delete the resource and declare it again");
            }
        }
    }
}
