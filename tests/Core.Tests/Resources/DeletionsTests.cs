using Microkernel.Api.Planning;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Scheduling;
using Microkernel.V1;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Core.Tests.Resources;

public sealed class DeletionsTests
{
    private static readonly ClusterSnapshot Stack = Snapshots.Online("a").Resources("disk", "app").Declare(
        """
        kind: Secret
        metadata: { name: login }
        spec: { values: { password: s3cret } }
        ---
        kind: Resource
        metadata: { name: db }
        spec:
          agent: ocf:test:any
          secretParameters: { password: { secret: login, key: password } }
          operations: [{ operation: stop, timeout: 2m }]
        ---
        kind: Group
        metadata: { name: data }
        spec: { members: [disk, db] }
        ---
        kind: Order
        metadata: { name: data-first }
        spec: { first: data, then: app }
        """).Run("a", "disk", "db", "app");

    private static readonly string[] All =
        ["Resource/disk", "Resource/db", "Resource/app", "Group/data", "Order/data-first", "Secret/login"];

    [Fact]
    public void Resources_DeletedWithTheirGroupAndOrder_StopInTheOrderThatWasDeclared()
    {
        var plan = Scheduler.Plan(
            new SchedulerInputs().Build(Delete(Stack, All), quorate: true, [], DateTimeOffset.UnixEpoch));

        Assert.Equal(
            ["Stop app", "Stop db", "Stop disk"], plan.Actions.Select(action => $"{action.Kind} {action.Resource}"));
        Assert.Single(plan.Actions, action => action.After.Count == 0);
    }

    [Fact]
    public void Resource_DeletedWithItsSecret_IsStoppedWithThatSecretAndItsTimeout()
    {
        var after = Delete(Stack, All);
        var record = after.Resources[new("a", "db")];

        Assert.Equal(
            "s3cret", ResourceDefinition.Started(after, Snapshots.Vault, "db", record)!.SecretParameters["password"]);
        Assert.Equal(TimeSpan.FromMinutes(2), ActionTimeouts.Of(after, "db", Order.Stop, record));
    }

    [Fact]
    public void Deletion_IsForgottenOnlyWhenItsLastResourceHasStopped()
    {
        var nearly = Stop(Stop(Delete(Stack, All), "app"), "db");
        Assert.Empty(Deletions.Forget(nearly));

        var stopped = Stop(nearly, "disk");
        Assert.Empty(stopped.Write(Deletions.Forget(stopped)).Deleted);
    }

    [Fact]
    public void Resource_DeletedWhileStopped_LeavesNothingBehind() =>
        Assert.Empty(Delete(Stop(Stack, "app"), "Resource/app", "Order/data-first").Deletions);

    [Fact]
    public void Resource_DeclaredAgainBeforeItStopped_IsTheNewOne()
    {
        var again = Delete(Stack, "Resource/app", "Order/data-first").Resources("app");

        Assert.Equal(TargetRole.Unspecified, again.DeclarationOf("app")!.Resource.TargetRole);
        Assert.NotEmpty(Deletions.Forget(again));
    }

    [Fact]
    public void Resource_FoundActiveBesideADeletedOneOfItsAgent_IsProbedAgainWhenThatHasStopped()
    {
        var renamed = Delete(Stack, "Resource/app", "Order/data-first").Resources("shop").Run("a", "shop");
        renamed.Resources[new("a", "shop")].Found = true;

        var stopped = Stop(renamed, "app");
        var forgotten = stopped.Write(Deletions.Forget(stopped));

        Assert.Equal(["shop"], forgotten.Resources.Where(pair => Refreshes.IsDue(forgotten, pair.Key, pair.Value))
            .Select(pair => pair.Key.Resource));
    }

    private static ClusterSnapshot Stop(ClusterSnapshot snapshot, string resource) =>
        snapshot.Record("a", resource, new ResourceRecord { State = RecordedState.Stopped });

    private static ClusterSnapshot Delete(ClusterSnapshot snapshot, params string[] titles) => WhatIf.Apply(
        snapshot,
        new GetPlanRequest
        {
            Deleted = { snapshot.Objects.Values.Select(found => found.Reference())
            .Where(one => titles.Contains($"{one.Kind}/{one.Name}")) }
        },
        new ObjectMerger(Snapshots.Vault, TimeProvider.System));
}
