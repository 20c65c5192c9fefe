using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Fencing.Tests;

/// <summary>The real agents that fence by taking a node's registration with shared disks away.</summary>
public sealed class RegistrationTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public static TheoryData<string> Agents => ["fence_scsi", "fence_mpath"];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(Agents))]
    public async Task Off_RegisteredNode_CannotWriteAndIsVerified(string agent)
    {
        var disk = Disk("a");
        await using var first = await StorageHost.StartAsync(_folder, "n1", agent);
        await using var second = await StorageHost.StartAsync(_folder, "n2", agent);
        await first.RegisterAsync(disk);
        await second.RegisterAsync(disk);
        Assert.True(second.TryWrite(disk));

        var off = await first.ActAsync(FenceAction.Off, "n2", disk);

        Assert.Equal(
            (true, FenceVerdict.VerifiedOff, false, ""), (off.Succeeded, off.Verdict, off.WasUnregistered, off.Reason));
        Assert.Equal((true, false), (first.TryWrite(disk), second.TryWrite(disk)));
    }

    [Theory]
    [MemberData(nameof(Agents))]
    public async Task Off_NodeThatNeverRegistered_IsNoProof(string agent)
    {
        var disk = Disk("a");
        await using var first = await StorageHost.StartAsync(_folder, "n1", agent);
        await using var second = await StorageHost.StartAsync(_folder, "n2", agent);

        var off = await first.ActAsync(FenceAction.Off, "n2", disk);

        Assert.True(second.TryWrite(disk));
        Assert.Equal((FenceVerdict.NotVerified, true), (off.Verdict, off.WasUnregistered));
    }

    [Theory]
    [MemberData(nameof(Agents))]
    public async Task Off_OneDiskHasLostItsReservation_IsNeverProofAndTheShooterSeesIt(string agent)
    {
        string[] disks = [Disk("a"), Disk("b")];
        await using var first = await StorageHost.StartAsync(_folder, "n1", agent);
        await using var second = await StorageHost.StartAsync(_folder, "n2", agent);
        await first.RegisterAsync(disks);
        await second.RegisterAsync(disks);
        Assert.True((await first.ActAsync(FenceAction.Status, "n1", disks)).Powered);
        // Its array lost power, and with it all registrations.
        Disk("b");

        var off = await first.ActAsync(FenceAction.Off, "n2", disks);
        var again = await first.ActAsync(FenceAction.Off, "n2", disks);
        var own = await first.ActAsync(FenceAction.Status, "n1", disks);

        Assert.True(second.TryWrite(disks[1]));
        Assert.Equal((false, FenceVerdict.NotVerified), (off.Succeeded, off.Verdict));
        Assert.Equal((FenceVerdict.NotVerified, true), (again.Verdict, again.WasUnregistered));
        Assert.False(own.HasPowered, "registered with one of two disks is neither on nor off");
    }

    [Theory]
    [InlineData(FenceAction.On)]
    [InlineData(FenceAction.Reboot)]
    public async Task On_FromAnotherNode_IsRefusedAndGivesNoAccess(FenceAction action)
    {
        var disk = Disk("a");
        await using var first = await StorageHost.StartAsync(_folder, "n1", "fence_scsi");
        await using var second = await StorageHost.StartAsync(_folder, "n2", "fence_scsi");
        await first.RegisterAsync(disk);

        var answer = await first.ActAsync(action, "n2", disk);

        Assert.Equal((false, FenceVerdict.Refused), (answer.Succeeded, answer.Verdict));
        Assert.False(second.TryWrite(disk));
    }

    /// <summary>Makes a disk without registrations, or takes them from it.</summary>
    private string Disk(string name)
    {
        File.WriteAllText(_folder.File(name), "");
        return _folder.File(name);
    }
}
