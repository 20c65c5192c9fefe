using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Backups;

namespace Microkernel.Drivers.Libvirt.Tests;

public sealed class GuestFreezeTests : IDisposable
{
    private const string Absent = "Guest agent is not responding: QEMU guest agent is not connected";

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("qemu-agent-command", Absent, false)]
    [InlineData("qemu-agent-command", "Guest agent not available for now", false)]
    [InlineData("domfsfreeze", "Command guest-fsfreeze-freeze has been disabled", false)]
    [InlineData("domfsfreeze", "Disconnected from qemu:///system due to end of file", true)]
    public async Task Freeze_ThatFails_NeedsAThawUnlessItCannotHaveHappened(string call, string refusal, bool needsThaw)
    {
        Assert.False(await With(refusal, call).FreezeAsync());

        Assert.Equal(needsThaw, With(null).MayBeFrozen);
    }

    [Fact]
    public async Task FrozenGuest_WhoseAgentSeemsAbsent_IsReportedUntilAThawSucceeds()
    {
        await With(null).FreezeAsync();

        await With(Absent).ThawAsync();
        await With(Absent).FreezeAsync();
        Assert.NotNull(With(null).ProblemAt(DateTimeOffset.MaxValue));

        await With(null).ThawAsync();
        Assert.Null(With(null).ProblemAt(DateTimeOffset.MaxValue));
    }

    private GuestFreeze With(string? refusal, string call = "domfsthaw") => new(
        "web", $"{_folder.Path}/frozen",
        (_, line) => refusal is null || line[0] != call
            ? Task.CompletedTask
            : throw new ResourceActionException(refusal));
}
