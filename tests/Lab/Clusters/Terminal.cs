using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Processes;

namespace Microkernel.EndToEnd.Clusters;

/// <summary>An administrator's shell on a host. It keeps a transcript in the host's <c>log/commands.txt</c>.</summary>
public class Terminal(Host host, TimeSpan patience, CancellationToken cancellation)
{
    private readonly Lock _transcript = new();

    /// <summary>Gets the host.</summary>
    public Host Host => host;

    /// <summary>Gets what tells <c>mkctl</c> where the cluster is, as NAME=VALUE.</summary>
    protected virtual IEnumerable<string> Variables => [];

    /// <summary>Runs <c>mkctl</c>, which may fail.</summary>
    public Task<CommandResult> MkctlAsync(params string[] arguments) =>
        ExecuteAsync($"mkctl {string.Join(' ', arguments)}", "exec mkctl \"$@\"", arguments);

    /// <summary>Runs <c>mkctl</c>, which must succeed, and returns its output.</summary>
    public async Task<string> DoAsync(params string[] arguments) =>
        (await MkctlAsync(arguments)).EnsureSuccess().Output;

    /// <summary>Runs commands, all of which must succeed, and returns their output.</summary>
    public async Task<string> ShellAsync(string script) =>
        (await ExecuteAsync(script, script, [])).EnsureSuccess().Output.Trim();

    /// <summary>Applies manifests, which must be accepted.</summary>
    public async Task<CommandResult> ApplyAsync(string manifests, params string[] options)
    {
        await File.WriteAllTextAsync(Path.Combine(host.Home, "manifests.yaml"), manifests, cancellation);
        return (await MkctlAsync(["apply", "-f", "/run/host/manifests.yaml", .. options])).EnsureSuccess();
    }

    private async Task<CommandResult> ExecuteAsync(string typed, string script, string[] arguments)
    {
        var programs = Path.GetDirectoryName(ClusterPrograms.OnHost(ClusterPrograms.Client));
        var profile = host.Spec.HasSystemd ? "" : $"cd /run/host; PATH={programs}:$PATH\n";
        Note($"$ {typed}");
        var result = await host.ExecuteAsync(
            ["env", .. Variables, "sh", "-ec", profile + script, "sh", .. arguments], patience, cancellation);
        Note($"[{result.ExitCode}] {result.Error}");
        return result with { Line = $"{host.Name}: {typed}" };
    }

    private void Note(string text)
    {
        lock (_transcript)
        {
            File.AppendAllLines(
                Path.Combine(host.Home, "log", "commands.txt"), [$"{DateTime.UtcNow:HH:mm:ss} {text.TrimEnd()}"]);
        }
    }
}
