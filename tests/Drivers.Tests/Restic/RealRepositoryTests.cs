using System.Security.Cryptography;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Volumes;

namespace Microkernel.Drivers.Restic.Tests;

/// <summary>Repositories with the real restic.</summary>
public sealed class RealRepositoryTests : IDisposable
{
    private static readonly DateTime NewYear = new(2020, 1, 1, 2, 0, 0, DateTimeKind.Utc);

    private readonly TestFolder _folder = new();
    private readonly TestRepository _repository;
    private readonly GetFactsResponse _facts = new();

    public RealRepositoryTests()
    {
        _repository = new(_folder.Path);
        File.WriteAllBytes(Disk, RandomNumberGenerator.GetBytes(4 << 20));
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Disk => _folder.File("disk");

    private string Location => _folder.File("target");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Image_WithHolesAndAnOddEnd_IsRestored()
    {
        Run("truncate -s 9M disk; head -c 4096 /dev/urandom >>disk; truncate -r disk restored");
        await _repository.CreateAsync(Location);

        var image = await StoredImage.FindAsync(_repository.Nas, await _repository.BackUpAsync(Disk, NewYear), Cancel);
        await image.CopyToZeroedAsync(_folder.File("restored"), Cancel);

        Assert.Equal(10, image.SizeMiB);
        Run("cmp disk restored");
    }

    [Fact]
    public async Task Image_WhoseReaderFails_NeverCounts()
    {
        await _repository.CreateAsync(Location);

        var failure = await Assert.ThrowsAsync<ResourceActionException>(() => _repository.Nas.StoreAsync(
            TestRepository.Image("cut", NewYear), ["sh", "-c", $"cat {Disk}; echo It broke >&2; exit 1"], "/dev/null",
            Cancel));

        Assert.Contains("It broke", failure.Message, StringComparison.Ordinal);
        Assert.Empty((await _repository.Nas.ReadAsync(Cancel)).Below(new("nas")));
    }

    [Fact]
    public async Task Upkeep_FreesTheSpaceOfOldBackups_ButNotDuringARestore()
    {
        await _repository.CreateAsync(Location);
        var old = await _repository.BackUpAsync(Disk, NewYear, new(1));
        await _repository.BackUpAsync("/etc/passwd", NewYear.AddDays(1), new(1));
        _facts.Resources.Add(new ResourceFacts { Agent = "drbd:volume", States = { ["n1"] = ResourceState.Started } });
        _facts.Resources[0].Parameters["image"] = $"{old}";

        Assert.Equal(2, (await KeepUpAsync()).Backups.Count);
        _facts.Resources.Clear();
        Assert.Equal(NewYear.AddDays(1), Assert.Single((await KeepUpAsync()).Backups).Time);

        Run("[ $(du -sk target/data | cut -f1) -lt 2000 ]");
    }

    [Fact]
    public async Task Upkeep_OfADamagedRepository_RemovesNothing_AndARestoreFails()
    {
        await _repository.CreateAsync(Location);
        await _repository.BackUpAsync("/etc/passwd", NewYear, new(1));
        var path = await _repository.BackUpAsync(Disk, NewYear.AddDays(1), new(1));
        Run("find target/data -size +1M -delete; truncate -r disk restored");

        await Assert.ThrowsAsync<ResourceActionException>(KeepUpAsync);

        var contents = await _repository.Nas.ReadAsync(Cancel);
        Assert.Equal((true, 2), (contents.IsDamaged, contents.Backups.Count));
        var image = await StoredImage.FindAsync(_repository.Nas, path, Cancel);
        await Assert.ThrowsAsync<ResourceActionException>(
            () => image.CopyToZeroedAsync(_folder.File("restored"), Cancel));
    }

    [Fact]
    public async Task Backup_FromWhichARepairHasCutData_NoLongerCounts_UnlikeOneThatWasTagged()
    {
        await _repository.CreateAsync(Location);
        await _repository.BackUpAsync("/etc/passwd", NewYear);
        await _repository.Nas.RunAsync(Cancel, "tag", "--add=keep");
        await _repository.BackUpAsync(Disk, NewYear.AddDays(1));
        Run("find target/data -size +1M -delete");

        await _repository.Nas.RunScriptAsync("restic repair index; restic repair snapshots --forget", [], Cancel);

        var left = Assert.Single((await _repository.Nas.ReadAsync(Cancel)).Below(new("nas")));
        Assert.Equal((NewYear, true), (left.Time, left.IsMarked));
    }

    [Fact]
    public async Task Agent_StartsWithoutItsRepository_AndCreatesItOnlyWhenToldAndInAnExistingDirectory()
    {
        await using var driver = await TestDriver.StartAsync(builder => builder.AddResources(
            setup => new FixedAgentClass<IResourceAgent>("restic", new RepositoryAgent(_repository.Files, setup))));
        await driver.GreetAsync();
        await driver.ActivateAsync(1);

        Assert.Equal(Outcome.Ok, (await DoAsync(ResourceAction.Start)).Outcome);
        await ReportsAsync(problem => problem.Contains("mkctl agent run nas admin-init", StringComparison.Ordinal));
        Assert.Matches("no directory", (await DoAsync(ResourceAction.Notify, "admin-init")).Reason);
        Directory.CreateDirectory(Location);
        Assert.Equal(Outcome.Ok, (await DoAsync(ResourceAction.Notify, "admin-init")).Outcome);
        await ReportsAsync(problem => problem.Length == 0);
        Assert.Matches("already", (await DoAsync(ResourceAction.Notify, "admin-init")).Reason);
        await DoAsync(ResourceAction.Stop);
        Assert.Empty(Directory.GetFileSystemEntries(_folder.File("repositories")));

        Task<ExecuteResponse> DoAsync(ResourceAction action, string command = "") =>
            driver.ExecuteAsync($"{Guid.NewGuid():N}", request =>
            {
                (request.Resource, request.Agent, request.Action) = ("nas", "restic:repository", action);
                request.Parameters["location"] = Location;
                request.SecretParameters["password"] = "open sesame";
                request.Meta["command"] = command;
            });

        Task ReportsAsync(Func<string, bool> fits) => Eventually.TrueAsync(
            async () =>
            {
                await DoAsync(ResourceAction.Monitor);
                using var watch = driver.Driver.WatchState(new(), cancellationToken: Cancel);
                await watch.ResponseStream.MoveNext(Cancel);
                var attributes = watch.ResponseStream.Current.Snapshot.Attributes;
                return fits(attributes.FirstOrDefault(one => one.Name == "problem:nas")?.Value ?? "");
            },
            "the problem changes", seconds: 120);
    }

    private async Task<Backups.RepositoryContents> KeepUpAsync()
    {
        await new Upkeep(_repository.Nas, "lab", TimeProvider.System, _ => Task.FromResult(_facts))
            .RunAsync(await _repository.Nas.ReadAsync(Cancel), Cancel);
        return await _repository.Nas.ReadAsync(Cancel);
    }

    private void Run(string script) => Subprocess.Run("sh", "-ec", $"cd {_folder.Path}; {script}").Succeeded();
}
