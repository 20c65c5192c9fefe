using Microkernel.Driver;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts.Services;

/// <summary>Asks podman or Docker which images this host has, and which of them a Compose project uses.</summary>
internal static class ContainerImages
{
    /// <summary>The layers tell the content. An image's id depends on the engine's kind of store.</summary>
    private const string Format =
        """{{range .RootFS.Layers}}{{.}} {{end}}{{range $path, $_ := .Config.Volumes}}{{"\n"}}{{$path}}{{end}}""";

    public static HostFact Look(string image, string engine) =>
        Ask(engine, "image", "inspect", "--format", Format, "--", image) is [var layers, .. var volumes]
            ? new() { Type = "image", Digest = Traits.Digest([layers]), Provides = { volumes } }
            : new();

    public static HostFact LookAtProject(string file)
    {
        var label = $"label=com.docker.compose.project.config_files={file}";
        var images = Ask("docker", "ps", "--all", "--filter", label, "--format", "{{.Image}}").Distinct();
        var questions = images.Select(
            one => new HostQuestion { Kind = Kind.Image, Name = one, Arguments = { "docker" } });
        return new()
        {
            Type = "project",
            Needs = { questions.Select(one => new HostNeed { Question = one, Evidence = Evidence.Used }) },
        };
    }

    /// <summary>Returns no lines if the engine is missing, does not run, or has nothing of that name.</summary>
    private static string[] Ask(string engine, params string[] arguments) =>
        ToolEnvironment.Find(engine) is not null
        && HostInspector.Run(engine, engine, arguments) is { ExitCode: 0 } result
            ? result.StandardOutput.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            : [];
}
