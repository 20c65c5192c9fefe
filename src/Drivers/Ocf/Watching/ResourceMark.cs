using System.Security.Cryptography;
using System.Text;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Tells whose a process is, by what it has inherited from an agent or an init script: the resource's name in its
/// environment, or a tag. Many daemons overwrite the former, and su may reset the latter.
/// </summary>
internal static class ResourceMark
{
    /// <summary>What init scripts get. Some would take an OCF variable for a call as an OCF agent.</summary>
    public const string ScriptVariable = "MICROKERNEL_RESOURCE";

    public static uint Of(string resource) => BitConverter.ToUInt32(SHA256.HashData(Encoding.UTF8.GetBytes(resource)));

    /// <summary>The tag for the programs of an action. What a monitor leaves behind is not the resource.</summary>
    public static uint? For(ResourceOperation operation) =>
        operation.Action == ResourceAction.Monitor ? null : Of(operation.Resource);

    /// <summary>Returns the mark of a process; null if it has none, or a monitor left it.</summary>
    public static uint? Of(HostProcess process)
    {
        var environment = process.ReadEnvironment();
        if (environment.Contains("OCF_RESKEY_CRM_meta_name=monitor"))
        {
            return null;
        }

        var named = environment.Select(entry => entry.Split('=', 2))
            .FirstOrDefault(entry => entry is [ScriptVariable or "OCF_RESOURCE_INSTANCE", _]);
        return named is null ? process.ReadTag() : Of(named[1]);
    }
}
