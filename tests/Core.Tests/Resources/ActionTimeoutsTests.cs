using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.Resources;

public sealed class ActionTimeoutsTests
{
    [Theory]
    [InlineData("", "", 90, 90)]
    [InlineData("", "", 5, 20)]
    [InlineData("operationTimeout: 30s", "", 90, 30)]
    [InlineData("", "{ operation: stop, timeout: 10s }", 90, 10)]
    public void Stop_TakesWhatIsDeclaredOrElseWhatItsAgentAdvises(
        string cluster, string operation, int advised, int seconds)
    {
        var snapshot = Snapshots.Online("a")
            .Declare($"kind: Cluster\nmetadata: {{ name: cluster }}\nspec: {{ {cluster} }}").Declare(Db(operation));

        Assert.Equal(seconds, ActionTimeouts.Of(
            snapshot, "db", Order.Stop, record: null, TimeSpan.FromSeconds(advised)).TotalSeconds);
    }

    [Theory]
    [InlineData("30s", "", 120)]
    [InlineData("5m", "", 300)]
    [InlineData("30s", "{ operation: migrate_to, timeout: 10s }", 10)]
    public void Migration_IsShortenedOnlyByItsOwnTimeout(string ofCluster, string operation, int seconds)
    {
        var snapshot = Snapshots.Online("a").Declare(Db(operation))
            .Declare($"kind: Cluster\nmetadata: {{ name: cluster }}\nspec: {{ operationTimeout: {ofCluster} }}");

        Assert.Equal(seconds, ActionTimeouts.Of(
            snapshot, "db", Order.MigrateTo, record: null, TimeSpan.FromSeconds(120)).TotalSeconds);
    }

    [Theory]
    [InlineData("libvirt:domain", Order.Stop, 31 * 60)]
    [InlineData("libvirt:domain", Order.Start, 20)]
    [InlineData("ocf:test:any", Order.Stop, 20)]
    public void ShutdownTimeout_OfAnAgentThatHasOne_GivesTheStopAMinuteMore(string agent, Order kind, int seconds)
    {
        var snapshot = Snapshots.Online("a").Declare("kind: Resource\nmetadata: { name: web }\n"
            + $"spec: {{ agent: '{agent}', parameters: {{ shutdown-timeout: 30m }} }}");

        Assert.Equal(seconds, ActionTimeouts.Declared(snapshot, "web", kind).TotalSeconds);
    }

    [Theory]
    [InlineData(120, 10, 120)]
    [InlineData(10, 120, 120)]
    public void Stop_DeclaredOtherwiseSinceTheStart_GetsTheLongerTimeout(int started, int declared, int seconds)
    {
        var snapshot = Snapshots.Online("a").Declare(Db($"{{ operation: stop, timeout: {started}s }}")).Run("a", "db")
            .Declare(Db($"{{ operation: stop, timeout: {declared}s }}"));

        Assert.Equal(
            seconds, ActionTimeouts.Of(snapshot, "db", Order.Stop, snapshot.Resources[new("a", "db")]).TotalSeconds);
    }

    [Theory]
    [InlineData(Order.Start)]
    [InlineData(Order.Stop)]
    [InlineData(Order.Demote)]
    [InlineData(Order.Reload)]
    public void Order_WhoseEndNobodySaw_MayBeActiveAndIsWaitedFor(Order kind)
    {
        var definition = ResourceDefinition.Declared(Snapshots.Online("a").Resources("db"), Snapshots.Vault, "db")!;
        var began = ResourceOutcome.Begin(
            new ResourceRecord { State = RecordedState.Stopped }, new() { Order = kind }, definition,
            TimeSpan.FromMinutes(5));

        var lost = ResourceOutcome.NotKnown(began);

        Assert.Equal(kind, ActionKindMap.Of(began.Pending).Dispatched);
        Assert.Equal(
            (true, TimeSpan.FromMinutes(5)), (ActiveState.IsPossible(lost), ActionTimeouts.OfUnfinished(lost)));
    }

    private static string Db(string operation) =>
        $"kind: Resource\nmetadata: {{ name: db }}\nspec: {{ agent: 'ocf:test:any', operations: [{operation}] }}";
}
