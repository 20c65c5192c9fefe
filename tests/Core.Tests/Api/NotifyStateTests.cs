using Microkernel.Api;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.State;

namespace Microkernel.Core.Tests.Api;

public sealed class NotifyStateTests
{
    [Fact]
    public void Boots_ThatOnlyABackupKnows_AreNotComparedWithTodays()
    {
        var backup = new ClusterSnapshot(ApiTables.Notify).Write([Seen("earlier")]);
        var restored = backup.Write([Tables.History.Put("restored")]);

        Assert.Single(backup.Notifications!.Boots);
        Assert.Empty(restored.Notifications!.Boots);
        Assert.Single(restored.Write([Seen("today")]).Notifications!.Boots);
    }

    private static Etcdserverpb.RequestOp Seen(string boot) => ApiTables.Notify.Put(new() { Boots = { ["a"] = boot } });
}
