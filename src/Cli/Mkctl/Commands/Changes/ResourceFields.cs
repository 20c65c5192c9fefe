using Microkernel.V1;

namespace Microkernel.Cli.Commands.Changes;

/// <summary>Fields that resources and groups both have.</summary>
internal static class ResourceFields
{
    /// <summary>Returns the desired state.</summary>
    public static TargetRole TargetRole(this V1.Object item) => item.Resource?.TargetRole ?? item.Group.TargetRole;

    /// <summary>Sets the desired state.</summary>
    public static void SetTargetRole(this V1.Object item, TargetRole role)
    {
        if (item.Resource is { } resource)
        {
            resource.TargetRole = role;
        }
        else
        {
            item.Group.TargetRole = role;
        }
    }

    /// <summary>Sets whether the cluster manages it; null for the default.</summary>
    public static void SetManaged(this V1.Object item, bool? managed)
    {
        switch (item, managed)
        {
            case ({ Resource: { } resource }, { } value):
                resource.Managed = value;
                break;
            case ({ Resource: { } resource }, null):
                resource.ClearManaged();
                break;
            case (_, { } value):
                item.Group.Managed = value;
                break;
            default:
                item.Group.ClearManaged();
                break;
        }
    }
}
