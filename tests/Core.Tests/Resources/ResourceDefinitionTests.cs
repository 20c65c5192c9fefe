using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.Resources;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Core.Tests.Resources;

public sealed class ResourceDefinitionTests
{
    private static readonly ResourceRecord Running = new()
    {
        State = RecordedState.Started,
        Agent = "ocf:heartbeat:apache",
        Parameters = { ["port"] = "80" },
    };

    [Fact]
    public void Started_DeclarationChangedSince_IsWhatRuns()
    {
        var snapshot = Snapshots.Online("a").Declare("web", found => found.Resource = new ResourceSpec
        {
            Agent = "ocf:heartbeat:apache",
            Parameters = { ["port"] = "8080" },
        });

        var definition = ResourceDefinition.Started(snapshot, Snapshots.Vault, "web", Running)!;

        Assert.Equal("80", definition.Parameters["port"]);
    }

    [Fact]
    public void Started_NoLongerDeclared_IsWhatRuns() =>
        Assert.Equal("80", ResourceDefinition.Started(
            Snapshots.Online("a"), Snapshots.Vault, "web", Running)!.Parameters["port"]);

    [Fact]
    public void Started_NothingRecordedNorDeclared_IsNothing() =>
        Assert.Null(ResourceDefinition.Started(Snapshots.Online("a"), Snapshots.Vault, "web", record: null));
}
