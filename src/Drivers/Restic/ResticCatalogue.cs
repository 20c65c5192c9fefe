using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Restic;

/// <summary>The description of the driver's agent.</summary>
internal static class ResticCatalogue
{
    public const string Init = "admin-init", Check = "check";

    public static Agent Repository { get; } = new()
    {
        Name = "restic:repository",
        Traits = new() { FixedName = true },
        Summary = "Lets the hosts back guests up to a repository of restic, which it checks and prunes each day.",
        Description = "A clone. It runs whether or not the repository can be reached, and nothing depends on it.",
        Parameters =
        {
            new Parameter(Text("location", "A directory that all hosts mount, sftp:USER@HOST:/PATH or s3:HOST/BUCKET."))
            {
                Required = true,
            },
            new Parameter(Text("password", "What the backups are encrypted with.")) { Required = true, Secret = true },
            Text("access-key-id", "For S3, the id of the access key."),
            new Parameter(Text("secret-access-key", "For S3, the secret of the access key.")) { Secret = true },
        },
        Actions = { Action("start", 60), Action("stop", 20), Action("monitor", 20), Action("notify", 120) },
        Commands =
        {
            new AgentCommand { Name = Init, Summary = "Create the repository" },
            new AgentCommand { Name = Check, Summary = "Check and prune it now" },
        },
    };

    private static Parameter Text(string name, string summary) =>
        new() { Name = name, Type = ParameterType.String, Summary = summary };

    private static AgentAction Action(string name, int seconds) =>
        new() { Name = name, Timeout = Duration.FromTimeSpan(TimeSpan.FromSeconds(seconds)) };
}
