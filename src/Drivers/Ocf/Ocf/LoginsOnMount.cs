using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Hangs up the logins that stand in a file system that is to be unmounted. The agent would kill them too, but only
/// after half of its timeout, because an interactive shell ignores SIGTERM.
/// </summary>
internal static class LoginsOnMount
{
    /// <summary>Returns the processes that got SIGHUP, for people; empty for none.</summary>
    public static string HangUp(ResourceOperation operation)
    {
        var parameters = operation.Parameters.Values;
        var mayKill = parameters.GetValueOrDefault("force_unmount") is null or "true" or "safe";
        if (operation is not { Agent: "ocf:heartbeat:Filesystem", Action: ResourceAction.Stop } || !mayKill
            || parameters.GetValueOrDefault("directory")?.TrimEnd('/') is not { Length: > 0 } directory
            || !MountEvents.Points().Contains(directory))
        {
            return "";
        }

        var logins = HostProcess.All().FindAll(process => process.HasTerminal
            && $"{process.ReadDirectory()}/".StartsWith($"{directory}/", StringComparison.Ordinal));
        logins.ForEach(login => login.HangUp());
        var names = logins.Select(login => $"{login.Name} (process {login.Key.Id})");
        return logins.Count == 0 ? "" : $"hung up {string.Join(", ", names)}, whose directory was in {directory}";
    }
}
