using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Model;

public sealed class ResourceDependenciesTests
{
    [Fact]
    public void Dependent_ThatOutlastsADemotion_StillStopsBeforeItsDependency()
    {
        var starts = new OrderSpec { First = "store", Then = "client" };
        var outlasts = new OrderSpec(starts) { FirstAction = OrderAction.Demote, ThenAction = OrderAction.Stop };

        var dependencies = ResourceDependencies.Of([], [starts, outlasts]);

        Assert.Equal(["store"], dependencies["client"]);
        Assert.Empty(dependencies["store"]);
    }
}
