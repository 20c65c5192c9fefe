using Google.Protobuf.WellKnownTypes;
using Microkernel.V1;

namespace Microkernel.Model.Tests;

public class ModelTests
{
    [Fact]
    public void SaysTheSameAs_ZeroThatIsSetAndOneThatIsNot_Differ()
    {
        var unset = new V1.Object
        {
            Metadata = new V1.ObjectMeta { Name = "web" },
            Resource =
            new V1.ResourceSpec { Agent = "lsb:x" }
        };
        var unmanaged = unset.Clone();
        unmanaged.Resource.Managed = false;

        Assert.False(unset.SaysTheSameAs(unmanaged));
        Assert.True(unmanaged.SaysTheSameAs(unmanaged.Clone()));
    }

    [Fact]
    public void Kinds_All_AreTheCasesOfSpec()
    {
        Assert.Equal(
            "Cluster, Node, Ring, FenceDevice, FencingLevel, Resource, Group, Location, Colocation, Order, Secret, Alert, File",
            Kinds.Names);
        Assert.True(Kinds.TryGet("fencedevice", out var kind));
        Assert.Equal(V1.Object.SpecOneofCase.FenceDevice, kind.Case);
        Assert.False(Kinds.TryGet("Pod", out _));
        Assert.Throws<ArgumentException>(() => new V1.Object().Kind());
    }

    [Fact]
    public void ObjectCodec_Key_NamesKindAndObject()
    {
        var o = new V1.Object { Metadata = new() { Name = "web" }, Resource = new() };

        Assert.Equal("/microkernel/objects/Resource/web", ObjectCodec.Key(o));
    }

    [Fact]
    public void RecurringMonitors_OfSeveralDepths_RunSideBySide()
    {
        var resource = new ResourceSpec
        {
            Operations =
            {
                new OperationSpec
                {
                    Operation = Operation.Monitor,
                    Depth = 10,
                    Interval = Duration.FromTimeSpan(TimeSpan.FromMinutes(1)),
                },
                new OperationSpec { Operation = Operation.Monitor },
            },
        };
        var cluster = EffectiveCluster.Of(null);

        Assert.Equal(
            [
                new RecurringMonitor(cluster.MonitorInterval, cluster.OperationTimeout, Depth: 0),
                new RecurringMonitor(TimeSpan.FromMinutes(1), cluster.OperationTimeout, Depth: 10),
            ],
            RecurringMonitor.Of(resource, promoted: false, cluster));
    }

    [Theory]
    [InlineData(1, 2, 3)]
    [InlineData(Scores.Infinity, -5, Scores.Infinity)]
    [InlineData(Scores.MinusInfinity, Scores.Infinity, Scores.MinusInfinity)]
    [InlineData(900_000, 900_000, Scores.Infinity)]
    [InlineData(-900_000, -900_000, Scores.MinusInfinity)]
    public void Scores_Add_IsAsInPacemaker(int a, int b, int sum)
    {
        Assert.Equal(sum, Scores.Add(a, b));
        Assert.Equal(sum, Scores.Add(b, a));
    }

    [Theory]
    [InlineData("agnt", "agent")]
    [InlineData("target-role", "targetRole")]
    [InlineData("parmaeters", "parameters")]
    [InlineData("zzz", null)]
    [InlineData("", null)]
    public void NearestName_WrongName_FindsTheOneMeant(string wrong, string? meant) =>
        Assert.Equal(meant, NearestName.Find(wrong, ["agent", "parameters", "targetRole"]));

    [Fact]
    public void Redaction_Secret_KeepsKeysAndNoValues()
    {
        var secret = new V1.Object
        {
            Metadata = new() { Name = "s" },
            Secret = new() { Values = { ["k"] = "hunter2" } },
        };
        var list = new ListResponse { Objects = { secret, new V1.Object { Node = new() { Id = 1 } } } };

        var shown = Redaction.WithoutSecrets(list);

        Assert.Equal("", shown.Objects[0].Secret.Values["k"]);
        Assert.Equal(1u, shown.Objects[1].Node.Id);
        Assert.Equal("hunter2", secret.Secret.Values["k"]);
    }

    [Fact]
    public void FieldFacts_OptionsOfTheProtos_AreSeen()
    {
        Assert.True(FieldAnnotations.Of(ResourceSpec.Descriptor.FindFieldByName("agent")).IsRequired);
        Assert.True(FieldAnnotations.Of(ResourceSpec.Descriptor.FindFieldByName("stickiness")).IsScore);
        Assert.True(FieldAnnotations.Of(SecretSpec.Descriptor.FindFieldByName("values")).IsSecret);
        Assert.Equal("Node", FieldAnnotations.Of(LocationSpec.Descriptor.FindFieldByName("node")).Reference);
    }

    [Fact]
    public void Effective_NothingSaid_HasTheDefaultsOfTheProtos()
    {
        var cluster = EffectiveCluster.Of(null);
        var resource = new ResourceSpec();

        Assert.Equal(NoQuorumPolicy.Stop, cluster.NoQuorumPolicy);
        Assert.True(cluster.FencingEnabled);
        Assert.Equal(TimeSpan.FromMilliseconds(450), cluster.HeartbeatTimeout);
        Assert.Equal(TimeSpan.FromSeconds(10), cluster.MonitorInterval);
        Assert.Equal(TimeSpan.FromSeconds(20), resource.TimeoutOf(Operation.Monitor, cluster));
        Assert.Equal(OnFail.Restart, resource.OnFailOf(Operation.Monitor, cluster));
        Assert.Equal(OnFail.Fence, resource.OnFailOf(Operation.Stop, cluster));
        Assert.Equal(OnFail.Block, resource.OnFailOf(Operation.Stop, cluster with { FencingEnabled = false }));
        Assert.Equal((false, true, 100, 0, null), SettingsOf(resource, null, cluster));
    }

    [Fact]
    public void Effective_GroupAndCluster_FillInWhatTheResourceLeavesOpen()
    {
        var cluster = EffectiveCluster.Of(new ClusterSpec { Stickiness = 7 });
        var group = new GroupSpec { TargetRole = TargetRole.Stopped, Managed = false, Stickiness = 0, Priority = 3 };
        var hour = Duration.FromTimeSpan(TimeSpan.FromHours(1));
        var own = new ResourceSpec { Stickiness = 9, Priority = 1, FailureTimeout = hour };

        Assert.Equal((true, false, 0, 3, null), SettingsOf(new ResourceSpec(), group, cluster));
        Assert.Equal((false, true, 9, 1, TimeSpan.FromHours(1)), SettingsOf(own, null, cluster));
        Assert.Equal(7, new ResourceSpec().EffectiveStickiness(null, cluster));
        Assert.False(own.IsManaged(null, cluster with { Maintenance = true }));
        Assert.False(own.IsManaged(new GroupSpec { Maintenance = true }, cluster));
    }

    private static (bool Disabled, bool Managed, int Stickiness, int Priority, TimeSpan? FailureTimeout) SettingsOf(
        ResourceSpec resource, GroupSpec? group, EffectiveCluster cluster) => (
        resource.IsDisabled(group), resource.IsManaged(group, cluster), resource.EffectiveStickiness(group, cluster),
        resource.EffectivePriority(group), resource.EffectiveFailureTimeout());
}
