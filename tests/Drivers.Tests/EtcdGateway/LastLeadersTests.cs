using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.EtcdGateway.Tests;

/// <summary>The gateway of n1 remembers that n2 was the last leader.</summary>
public sealed class LastLeadersTests : IDisposable
{
    private readonly TestFolder _disks = new();

    public LastLeadersTests() => RememberOn("n1");

    public void Dispose() => _disks.Dispose();

    [Theory]
    [InlineData(ResourceState.Started)]
    [InlineData(ResourceState.Stopped)]
    public void LastLeader_ThatWasReinstalled_IsNeitherRequiredNorAdvised(ResourceState state)
    {
        Assert.Null(RefusalOf("n1", Report("n2", state)));
        Assert.Contains("reinstalled", RefusalOf("", Report("n2", state)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(ResourceState.Started)]
    [InlineData(ResourceState.Stopped)]
    public void LastLeader_WithItsDisk_IsRequired(ResourceState state)
    {
        RememberOn("n2");

        Assert.Contains("Use --leader n2", RefusalOf("n1", Report("n2", state)), StringComparison.Ordinal);
        Assert.Null(RefusalOf("n2", Report("n2", state)));
    }

    [Fact]
    public void LastLeader_ThatHasNotReportedYet_IsRequired() =>
        Assert.NotNull(RefusalOf("n1", new() { Name = "n2", State = ResourceState.Started }));

    private void RememberOn(string node) => new LastLeaders(_disks.File(node)).Remember("pg", new(3, 40, "n2"));

    private NodeFacts Report(string node, ResourceState state)
    {
        var facts = new NodeFacts { Name = node, State = state };
        if (LastLeaders.Attribute("pg", new LastLeaders(_disks.File(node)).Of("pg")) is { Value: not "" } attribute)
        {
            facts.Attributes[attribute.Name] = attribute.Value;
        }

        return facts;
    }

    private string? RefusalOf(string leader, NodeFacts second)
    {
        var order = new ResourceOperation
        {
            OperationId = "1",
            Resource = "pg",
            Agent = "etcd:gateway",
            Action = ResourceAction.Notify,
            Timeout = TimeSpan.FromSeconds(1),
            Nodes = [Report("n1", ResourceState.Started), second],
        };
        return Record.Exception(() => LastLeaders.RequireNewest(order, leader))?.Message;
    }
}
