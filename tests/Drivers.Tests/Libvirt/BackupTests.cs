using System.Security.Cryptography;
using Microkernel.Backups;
using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Tests;

public sealed class BackupTests : IDisposable
{
    private static readonly DateTimeOffset Midnight = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private static readonly Dictionary<string, string> Hashes =
        new() { ["a.qcow2"] = Convert.ToHexStringLower(SHA256.HashData("an image"u8)) };

    private readonly TestFolder _target = new();

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    private BackupFolder Folder => new(_target.Path, "lab", "web");

    public void Dispose() => _target.Dispose();

    [Theory]
    [InlineData(24, 1, 2)]
    [InlineData(24, 2, 26)]
    [InlineData(24, 15, 26)]
    [InlineData(6, 9, 14)]
    public void Schedule_AfterALateOrManualBackup_KeepsItsTimesOfDay(int hours, int last, int next) => Assert.Equal(
        Midnight.AddHours(next),
        new BackupSchedule("/b", TimeSpan.FromHours(hours), new(2, 0), new(7)).NextAfter(Midnight.AddHours(last)));

    [Fact]
    public void Retention_RemovesTheOldest_ButNeitherTheNewOneNorOneThatWasRenamed()
    {
        Directory.Move(BackUp(day: 1), $"{_target.Path}/lab/web/before-upgrade");
        BackUp(day: 8);
        BackUp(day: 9);

        Folder.Prune(new(Last: 2), BackUp(day: 2), Now);

        Assert.Equal([1, 2, 9], Days());
    }

    [Theory]
    [InlineData(2, new[] { 1, 4 })]
    [InlineData(3, new[] { 1, 3, 4 })]
    public void Retention_NeverKeepsAnUnverifiedBackupInPlaceOfAGoodOne(int keep, int[] kept)
    {
        BackUp(day: 1);
        File.WriteAllText($"{BackUp(day: 2)}/a.qcow2", "cut");
        var manifest = $"{BackUp(day: 3)}/manifest.json";
        File.WriteAllText(manifest, File.ReadAllText(manifest).Replace("annotations", "x", StringComparison.Ordinal));

        Folder.Prune(new(keep), BackUp(day: 4), Now);

        Assert.Equal(kept, Days());
    }

    [Fact]
    public void Retention_KeepsTheLastGoodBackupOfEachWeek()
    {
        // The third and the tenth are Sundays.
        Array.ForEach([2, 3, 9, 11], day => BackUp(day));
        File.WriteAllText($"{BackUp(day: 10)}/a.qcow2", "cut");

        Folder.Prune(new(Last: 1, Weeks: 3), BackUp(day: 12), Now);

        Assert.Equal([3, 9, 12], Days());
    }

    [Fact]
    public async Task Retention_KeepsAnOldBackup_IfTheNextOneHasChangedOnItsTarget()
    {
        BackUp(day: 1);
        var rotten = BackUp(day: 2);
        File.WriteAllText($"{rotten}/a.qcow2", "an imagE");
        BackUp(day: 3);

        var damage = await new Retention(BackupTarget.Of(_target.Path), Folder, new(Last: 3))
            .ApplyAsync(BackUp(day: 4), Now, TestContext.Current.CancellationToken);

        Assert.Equal([1, 3, 4], Days());
        Assert.Equal($"{rotten} has changed on its target", damage);
    }

    [Theory]
    [InlineData(1, new[] { 1, 2 })]
    [InlineData(3, new[] { 2 })]
    public void Retention_LeavesABackupThatARestoreHasPinned_ForTwoDays(int daysLater, int[] kept)
    {
        BackupFiles.TryPin(BackUp(day: 1));

        Folder.Prune(new(Last: 1), BackUp(day: 2), Now.AddDays(daysLater));

        Assert.Equal(kept, Days());
    }

    [Fact]
    public void List_BesideAManifestWithARepeatedKey_HasTheOthers()
    {
        BackUp(day: 1);
        var manifest = $"{BackUp(day: 2)}/manifest.json";
        var text = File.ReadAllText(manifest);
        File.WriteAllText(manifest, text.Replace("\"memory\"", "\"volumes\"", StringComparison.Ordinal));

        Assert.Equal([1], Days());
    }

    [Fact]
    public void Retention_OfARestoredGuest_LeavesTheEarlierBackups()
    {
        BackUp(day: 1);

        new BackupFolder(_target.Path, "lab", "web", series: "restored")
            .Prune(new(Last: 1), BackUp(day: 2), Now);

        Assert.Equal(2, BackupFolder.Find(_target.Path).Count);
    }

    [Fact]
    public void Retention_AfterABackupThatLostItsManifest_RemovesNothing()
    {
        var good = BackUp(day: 1);
        var damaged = BackUp(day: 2);
        File.WriteAllText($"{damaged}/manifest.json", "");

        Assert.Throws<IOException>(() => Folder.Prune(new(Last: 1), damaged, Now));

        Assert.True(Directory.Exists(good));
    }

    [Fact]
    public void Backup_ThatWasInterrupted_IsNeverListedAndMakesRoomForTheNext()
    {
        var partial = Folder.Begin(Midnight);
        BackupFolder.Describe(
            partial, GuestDefinitionTests.Subject("cpus", "1"), Midnight, Consistency.Frozen, Hashes);
        Assert.Empty(BackupFolder.Find(_target.Path));

        BackUp(day: 2);

        Assert.False(Directory.Exists(partial));
    }

    [Fact]
    public void Manifest_HasTheGuestsIdentityAndNoUserData() => Assert.Equal(
        ["bridges", "instance-id", "mac-addresses", "memory", "volumes"],
        BackupFolder.Find(BackUp(day: 1)).Single().Parameters.Keys.Order());

    private IEnumerable<int> Days() => BackupFolder.Find(_target.Path).Select(backup => backup.Time.ToDateTime().Day);

    private string BackUp(int day)
    {
        var time = Midnight.AddDays(day - 1);
        var partial = Folder.Begin(time);
        File.WriteAllText($"{partial}/a.qcow2", "an image");
        BackupFolder.Describe(
            partial, GuestDefinitionTests.Subject("user-data", "password: secret"), time, Consistency.Frozen, Hashes);
        return Folder.Complete(partial, time);
    }
}
