using Microkernel.Api.StatusReporting;
using Microkernel.V1;

namespace Microkernel.Core.Tests.StatusReporting;

public class StatusChangesTests
{
    [Fact]
    public void Next_First_HasEverythingInOrder()
    {
        var first = new StatusChanges().Next(View(("web", "started"), ("db", "started")));

        Assert.Equal(["web", "db"], first.Resources.Select(one => one.Name));
        Assert.Equal(["web", "db"], first.ResourceNames.Names);
        Assert.Equal("office", first.Status.Cluster);
        Assert.Empty(first.Status.Resources);
    }

    [Fact]
    public void Next_Afterwards_HasOnlyWhatDiffers()
    {
        var changes = new StatusChanges();
        changes.Next(View(("web", "started"), ("db", "started")));

        var second = changes.Next(View(("web", "started"), ("db", "stopped")));
        var third = changes.Next(View(("db", "stopped")));
        var last = changes.Next(View());

        Assert.Equal(["db"], second.Resources.Select(one => one.Name));
        Assert.Null(second.ResourceNames);
        Assert.Empty(third.Resources);
        Assert.Equal(["db"], third.ResourceNames.Names);
        Assert.Empty(last.ResourceNames.Names);
    }

    private static StatusView View(params (string Name, string Reason)[] resources) =>
        StatusView.Of(new GetStatusResponse
        {
            Cluster = "office",
            Resources = { resources.Select(one => new ResourceStatus { Name = one.Name, Reason = one.Reason }) },
        });
}
