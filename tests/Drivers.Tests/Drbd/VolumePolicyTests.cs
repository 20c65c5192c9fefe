using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Kernel;
using Microkernel.Drivers.Drbd.Pools;
using Microkernel.Drivers.Drbd.Volumes;

namespace Microkernel.Drivers.Drbd.Tests;

/// <summary>What the driver decides about pools and volumes.</summary>
public sealed class VolumePolicyTests
{
    private const string Data = "  v      16777216   \n", Metadata = "  v.drbd  4194304 ";

    [Theory]
    [InlineData("", "AllocateMetadata AllocateData WriteMetadata Finish")]
    [InlineData(Metadata + PoolContents.UnfinishedTag, "DiscardMetadata AllocateData WriteMetadata Finish")]
    [InlineData(Data + Metadata + PoolContents.UnfinishedTag, "WriteMetadata Finish")]
    [InlineData(Data + Metadata, "")]
    [InlineData(Metadata, "DiscardMetadata AllocateData WriteMetadata Finish")]
    public void Copy_InterruptedWhileItWasCreatedOrDestroyed_IsCompleted(string found, string steps) =>
        Assert.Equal(steps, string.Join(' ', CopySteps.Missing(Pool(found), "v", 16)));

    [Theory]
    [InlineData("", 20, "needs 24 MiB more, and its pool has 20 MiB free")]
    [InlineData(Data, 16, "that the cluster did not create")]
    public void Copy_ThatDoesNotFitOrIsForeign_IsRefusedBeforeAnyStep(string found, long size, string words) =>
        Assert.Contains(
            words, Assert.Throws<ResourceActionException>(() => CopySteps.Missing(Pool(found), "v", size)).Message,
            StringComparison.Ordinal);

    [Theory]
    [InlineData("Inconsistent", "Inconsistent", "Established", true, true)]
    [InlineData("Inconsistent", "Inconsistent", "Established", false, false)]
    [InlineData("Inconsistent", "UpToDate", "SyncTarget", true, false)]
    [InlineData("Inconsistent", "DUnknown", "Off", true, false)]
    [InlineData("Inconsistent", "Diskless", "Established", true, false)]
    [InlineData("UpToDate", "Inconsistent", "Established", true, false)]
    public void Volume_IsFilled_OnlyByItsSourceWhenBothCopiesAreKnownToBeEmpty(
        string own, string peer, string link, bool isSource, bool isFilled)
    {
        var state = VerificationTests.State("Secondary", link) with
        {
            Disks = [new(0, own, 16 << 20)],
            Replications = [new(0, 0, link, peer, 0, 16 << 20)],
        };

        Assert.Equal(isFilled, CreationPolicy.Next("", "", state, isSource) == CreationStep.Begin);
        Assert.NotEqual(CreationStep.Begin, CreationPolicy.Next(CreationPolicy.Filled, "", state, isSource));
    }

    [Theory]
    [InlineData("", "", "Inconsistent", "DUnknown", "BeginAlone")]
    [InlineData("a", "a", "Inconsistent", "DUnknown", "BeginAlone")]
    [InlineData("filled", "", "Inconsistent", "DUnknown", "Wait")]
    [InlineData("", "a completed", "Inconsistent", "DUnknown", "Wait")]
    [InlineData("a", "a", "UpToDate", "Outdated", "Repeat")]
    [InlineData("a", "a", "UpToDate", "DUnknown", "Wait")]
    [InlineData("a", "a completed", "UpToDate", "Outdated", "Finish")]
    public void Volume_ThatMayBeCreatedAlone_IsFilledOnlyIfItHasNeverHadData(
        string stored, string noted, string own, string peer, string step)
    {
        var state = Apart("Secondary", own, peer);

        Assert.Equal(step, $"{CreationPolicy.Next(stored, noted, state, isSource: true, mayBeAlone: true)}");
    }

    [Theory]
    [InlineData("Primary", "DUnknown", false)]
    [InlineData("Secondary", "Outdated", false)]
    [InlineData("Secondary", "Diskless", false)]
    [InlineData("Secondary", "DUnknown", null)]
    public void Host_WithoutItsPeer_StopsVouchingForItOnceItCouldWriteAlone(string role, string peer, bool? isDue) =>
        Assert.Equal(isDue, MirrorRecord.IsDue(Apart(role, "UpToDate", peer)));

    [Theory]
    [InlineData("a", "a", "Repeat")]
    [InlineData("a", "", "Wait")]
    [InlineData("a", "b", "Wait")]
    [InlineData("a", "a completed", "Finish")]
    [InlineData("filled", "a", "Finish")]
    [InlineData("", "a", "Finish")]
    [InlineData("", "", "Finish")]
    public void Volume_ThatIsUpToDate_IsFilledAgainOnlyIfStoreAndHostNameTheSameAttempt(
        string stored, string noted, string step) => Assert.Equal(
        step, $"{CreationPolicy.Next(stored, noted, VerificationTests.State("Secondary"), isSource: true)}");

    [Theory]
    [InlineData("Primary", "Diskless", "UpToDate", true)]
    [InlineData("Secondary", "UpToDate", "Diskless", true)]
    [InlineData("Primary", "UpToDate", "Inconsistent", false)]
    [InlineData("Secondary", "Diskless", "UpToDate", false)]
    public void Migration_NeedsACompleteCopy_OnlyOnItsDestination(string role, string own, string peer, bool may) =>
        Assert.Equal(may, GuestAccess.CanHandOver(VerificationTests.State(role) with
        {
            Disks = [new(0, own, 1)],
            Replications = [new(0, 0, "Established", peer, 0, 1)],
        }));

    [Theory]
    [InlineData("", """["r|^/dev/drbd|"]""")]
    [InlineData("""filter=["a|sd[ab]|","r|.*|"]""", """["r|^/dev/drbd|","a|sd[ab]|","r|.*|"]""")]
    public void LvmFilter_OfTheSite_StillCounts(string site, string filter) =>
        Assert.Contains($"filter={filter}", Lvm.SettingsWith(site), StringComparison.Ordinal);

    [Theory]
    [InlineData("Primary", 16, 16, 16, "GrowCopy")]
    [InlineData("Primary", 32, 16, 16, "GrowDevice")]
    [InlineData("Secondary", 32, 16, 16, "None")]
    [InlineData("Primary", 32, 32, 16, "GrowFileSystem")]
    [InlineData("Primary", 64, 64, 64, "None")]
    public void Volume_Of32MiB_GrowsFromTheBottomUpAndNeverShrinks(
        string role, long copy, long device, long files, string next)
    {
        var volume = new VolumeSpec("v", "fast", 32) { HasFileSystem = true };
        var state = VerificationTests.State(role, size: device << 20);

        var tasks = new VolumeTasks(volume, state) { CopyMiB = copy, FileSystemMiB = files, IsMounted = true };

        Assert.Equal(next, $"{tasks.Next}");
    }

    [Theory]
    [InlineData("Connecting", true, false, "EndSharing")]
    [InlineData("Connecting", false, true, "EndSharing")]
    [InlineData("Connecting", false, false, "None")]
    [InlineData("Connected", true, true, "None")]
    public void GuestVolume_LosesItsPeer_ForbidsASecondPrimaryWhicheverHostHadAllowedIt(
        string connection, bool isShared, bool wasConnected, string next)
    {
        var volume = new VolumeSpec("v", "fast", 16) { IsForGuest = true };
        var state = VerificationTests.State("Secondary", size: 16 << 20) with
        {
            Connections = [new(0, connection, "Unknown")],
        };

        var tasks = new VolumeTasks(volume, state) { IsShared = isShared, WasConnected = wasConnected };

        Assert.Equal(next, $"{tasks.Next}");
    }

    [Fact]
    public async Task Hook_WhileAnotherChangesTheVolume_WaitsForIt()
    {
        using var folder = new TestFolder();
        var first = await VolumeLock.TakeAsync(folder.File("v.lock"), TestContext.Current.CancellationToken);

        var second = VolumeLock.TakeAsync(folder.File("v.lock"), TestContext.Current.CancellationToken);

        Assert.False(second.IsCompleted);
        first.Dispose();
        (await second).Dispose();
    }

    [Theory]
    [InlineData("", "v")]
    [InlineData("a,,b", "a,v,b")]
    [InlineData(",v", ",v")]
    [InlineData("a", "a,v")]
    public void Number_IsKeptOrElseTheFirstFreeOne(string before, string after) =>
        Assert.Equal(after.Split(','), VolumeNumbers.With(before.Split(','), "v"));

    [Theory]
    [InlineData("""{ "format": "qcow2", "virtual-size": 1, "backing-filename": "/other" }""")]
    [InlineData("""{ "format": "qcow2", "format-specific": { "data": { "data-file": "/other" } } }""")]
    [InlineData("""{ "format": "vpc", "virtual-size": 1 }""")]
    public void Image_ThatMayNameOtherFiles_IsRefused(string description) =>
        Assert.Throws<ResourceActionException>(() => ImageInfo.Read("/image", description));

    private static DrbdState Apart(string role, string own, string peer) => new(
        role, [], [new(0, own, 16 << 20)], [new(0, "Connecting", "Unknown")], [new(0, 0, "Off", peer, 0, 16 << 20)]);

    private static PoolContents Pool(string volumes) => PoolContents.Read($"  {508 << 20} {20 << 20}", volumes);
}
