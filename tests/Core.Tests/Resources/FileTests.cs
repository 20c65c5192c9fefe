using Microkernel.Api.Objects;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Observation;
using ExecuteResponse = Microkernel.Driver.V1.ExecuteResponse;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Core.Tests.Resources;

/// <summary>What Files mean for plans, probes and changes.</summary>
public class FileTests
{
    private const string Declared =
        """
        { kind: Secret, metadata: { name: s }, spec: { values: { k: one } } }
        ---
        { kind: File, metadata: { name: f }, spec: { path: /etc/f, secret: { secret: s, key: k } } }
        ---
        { kind: Resource, metadata: { name: listed }, spec: { agent: "ocf:test:any", files: [f] } }
        ---
        { kind: Resource, metadata: { name: named }, spec: { agent: "ocf:test:any", parameters: { config: /etc/f } } }
        ---
        { kind: Resource, metadata: { name: other }, spec: { agent: "ocf:test:any" } }
        """;

    [Fact]
    public void Host_CannotWriteAFile_StartsNothingThatNeedsItAndKeepsWhatRuns()
    {
        var snapshot = Snapshots.Online("a").Declare(Declared).Run("a", "listed")
            .Record("a", "named", new ResourceRecord { State = RecordedState.Stopped })
            .Record("a", "other", new ResourceRecord { State = RecordedState.Stopped });
        snapshot.Reports["a"].Files["f"] = new FileReport { Error = "no room" };

        Assert.Equal([("named", "no room")], Unfit(snapshot));
    }

    [Fact]
    public void Host_WhereTheResourceIsNeverProbed_IsUnfitToo()
    {
        var snapshot = Snapshots.Online("a").Declare(Declared)
            .Declare(
                "{ kind: Location, metadata: { name: l }, spec: { resource: named, node: a, score: 1, discovery: Never } }");
        snapshot.Reports["a"].Files["f"] = new FileReport { Error = "no room" };

        Assert.Equal([("named", "no room")], Unfit(snapshot));
    }

    [Fact]
    public void Secret_OfAFileChanges_NamesWhatRunsWithTheOldContent()
    {
        var before = Snapshots.Online("a").Declare(Declared).Run("a", "listed", "other");

        var warnings = FileChanges.Check(
            before, before.Declare("{ kind: Secret, metadata: { name: s }, spec: { values: { k: two } } }"));

        Assert.Contains("mkctl restart listed,", Assert.Single(warnings).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Outcome.FailedEverywhere, ResourceState.Unspecified, "", RecordedState.Stopped)]
    [InlineData(Outcome.Failed, ResourceState.Failed, "", RecordedState.Stopped)]
    [InlineData(Outcome.Ok, ResourceState.Started, "", RecordedState.Started)]
    [InlineData(Outcome.Failed, ResourceState.Promoted, "", RecordedState.Failed)]
    [InlineData(Outcome.TimedOut, ResourceState.Unspecified, "", RecordedState.Failed)]
    [InlineData(Outcome.Failed, ResourceState.Failed, "boot", RecordedState.Failed)]
    public void Probe_WithoutItsFile_CountsAsStoppedOnlyWhereNothingShowsThatItRan(
        Outcome outcome, ResourceState state, string ranInBoot, RecordedState expected)
    {
        var snapshot = Snapshots.Online("a").Declare(Declared);
        var response = ResourceOutcome.WithoutFile(
            Order.Probe, "no room", new ExecuteResponse { Outcome = outcome, State = state });
        var context = ActionContext.Of(
            snapshot, snapshot, "named", new NodeIdentity("c", "a", "1", 1, "0", "boot"), TimeProvider.System);

        var (record, _) = ResourceOutcome.Apply(
            new ResourceRecord { BootId = ranInBoot }, ResourceDefinition.Declared(snapshot, Snapshots.Vault, "named")!,
            Order.Probe, response, context);

        Assert.Equal(expected, record.State);
    }

    private static IEnumerable<(string, string)> Unfit(ClusterSnapshot snapshot) =>
        from ResourceObservation seen in new SchedulerInputs()
            .Build(snapshot, quorate: true, [], DateTimeOffset.UnixEpoch).Nodes.Single().Resources
        where seen.Unfit is not null
        select (seen.Resource, seen.Unfit!);
}
