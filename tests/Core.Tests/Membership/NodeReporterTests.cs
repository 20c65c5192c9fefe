using Microkernel.Core.Tests.State;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Core.Tests.Membership;

public sealed class NodeReporterTests
{
    /// <summary>
    /// A leader that was off with all others forgets who had reported. Nobody joined who had nothing new to say.
    /// </summary>
    [Fact]
    public async Task Report_ThatANewLeaderTookOut_IsWrittenAnew()
    {
        await using var state = await TestState.StartAsync();
        var node = new Object { Metadata = new ObjectMeta { Name = "a" }, Node = new NodeSpec() };
        await state.DeclareAsync(node);
        state.Run(new NodeReporter([], state.Errors, state.Writer, state.Self));
        await Eventually.TrueAsync(() => state.Tracker.Current.Reports.ContainsKey("a"), "its first report");

        var taken = await state.Writer.CommitAsync(
            new Transaction().Delete(Tables.Reports, "a"), TestContext.Current.CancellationToken);

        await Eventually.TrueAsync(
            () => state.Tracker.Current is var now && now.Revision > taken && now.Reports.ContainsKey("a"),
            "another report");
    }
}
