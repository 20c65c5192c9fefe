using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>The name of a resource in the environment that daemons inherit from its agent or init script.</summary>
internal static class ResourceMark
{
    /// <summary>What init scripts get. Some would take an OCF variable for a call as an OCF agent.</summary>
    public const string ScriptVariable = "MICROKERNEL_RESOURCE";

    /// <summary>Returns the resource of a process; null if it has no mark, or a monitor left it.</summary>
    public static string? Of(HostProcess process)
    {
        var environment = process.ReadEnvironment();
        return environment.Contains("OCF_RESKEY_CRM_meta_name=monitor")
            ? null
            : environment.Select(entry => entry.Split('=', 2))
                .FirstOrDefault(entry => entry is [ScriptVariable or "OCF_RESOURCE_INSTANCE", _])?[1];
    }
}
