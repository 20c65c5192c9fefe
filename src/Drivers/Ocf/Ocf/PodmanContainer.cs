using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Corrects the agent podman. It calls a container stopped if it cannot execute a program in it, as in one that is
/// paused or has no /bin/true, and its stop then leaves that container running.
/// </summary>
internal static class PodmanContainer
{
    private static readonly HostTool Podman = new("podman", "podman", TimeSpan.FromSeconds(30));

    public static async Task<ResourceResult> JudgeAsync(
        string type, ResourceOperation operation, ResourceResult result, CancellationToken ct)
    {
        var name = operation.Parameters.Values.GetValueOrDefault("name") ?? operation.Resource.Replace(':', '-');
        if (type != "podman" || result.State != ResourceState.Stopped || !await RunsAsync(name, ct))
        {
            return result;
        }

        if (operation.Action == ResourceAction.Stop)
        {
            await Podman.TryRunAsync(ct, "rm", "--force", "--", name);
        }

        return !await RunsAsync(name, ct) ? result : result with
        {
            Outcome = Outcome.Failed,
            State = ResourceState.Failed,
            Reason = $"the container {name} runs, but its agent cannot execute monitor_cmd in it",
        };
    }

    /// <summary>Where podman cannot tell, the container's monitor process does.</summary>
    private static async Task<bool> RunsAsync(string name, CancellationToken ct) => Podman.Problem is null
        && await Podman.TryRunAsync(ct, "container", "inspect", "--format", "{{.State.Pid}}", "--", name)
            is { ExitCode: 0 } found
            ? found.StandardOutput.Trim() != "0"
            : HostProcess.All().Exists(
                one => one.Name == "conmon" && one.ReadArguments().AsSpan().IndexOf(["-n", name]) >= 0);
}
