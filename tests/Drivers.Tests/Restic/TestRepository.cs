using Microkernel.Backups;
using Microkernel.Driver;

namespace Microkernel.Drivers.Restic.Tests;

/// <summary>A repository named nas, with the real restic.</summary>
internal sealed class TestRepository(string folder)
{
    private static readonly Lazy<string> Program = new(() =>
    {
        var tool = $"{TestSupport.Repository.Root}/tests/conda-tool";
        Subprocess.Run(tool, "restic", "restic", "version").Succeeded();
        return Subprocess.Run("sh", "-c", "command -v restic").Output.Trim() is [_, ..] installed
            ? installed
            : $"{TestSupport.Repository.Root}/artifacts/tools/restic/bin/restic";
    });

    public RepositoryFiles Files { get; } = new($"{folder}/repositories", $"{folder}/cache", Program.Value);

    public Backups.Repository Nas => Files.Named("nas");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public static Snapshot Image(string id, DateTime time, string guest = "web", string cluster = "lab") =>
        new(
            $"{id} image", cluster, time, "disk.raw",
            new Dictionary<string, string> { ["backup"] = id, ["guest"] = guest });

    public static Snapshot ManifestOf(Snapshot image, KeepPolicy? policy, string series = "") => image with
    {
        Id = image.Id.Replace("image", "manifest", StringComparison.Ordinal),
        File = BackupFiles.Manifest,
        Tags = new Dictionary<string, string>(image.Tags)
        {
            ["images"] = "1",
            ["policy"] = $"{policy}",
            ["series"] = series,
        },
    };

    public async Task CreateAsync(string location)
    {
        var parameters = new Dictionary<string, string> { ["location"] = location, ["password"] = "open 'sesame'" };
        await Files.WriteAsync("nas", new(new(parameters, AgentParameters.None.Values)), Cancel);
        await Nas.RunAsync(Cancel, "init");
    }

    /// <summary>Stores a backup of one file, and returns the path of its image.</summary>
    public async Task<RepositoryPath> BackUpAsync(string file, DateTime time, KeepPolicy? policy = null)
    {
        var image = Image($"{Guid.NewGuid():N}", time);
        await Nas.StoreAsync(image, ["cat", file], "/dev/null", Cancel);
        await Nas.StoreAsync(ManifestOf(image, policy), ["echo", "{}"], "/dev/null", Cancel);
        return RepositoryPath.Parse($"{new StoredBackup("nas", [image]).Path}/{image.File}")!;
    }
}
