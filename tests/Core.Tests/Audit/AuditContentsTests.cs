using Microkernel.Api.Audit;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Core.Tests.Audit;

public class AuditContentsTests
{
    [Fact]
    public void Fit_RoomForAll_KeepsThemWhole()
    {
        var changes = new[] { Change("a", 100), Change("b", 100) };

        Assert.Same(changes, AuditContents.Fit(changes, 10_000));
    }

    [Fact]
    public void Fit_RoomForSome_KeepsTheNamesOfTheOthers()
    {
        var told = AuditContents.Fit([Change("a", 100), Change("b", 5000), Change("c", 100)], 1000);

        Assert.Equal(["Resource/a", "Resource/b", "Resource/c"], told.Select(change => change.New.Title()));
        Assert.Equal([1, 0, 1], told.Select(change => change.New.Resource.Parameters.Count));
        Assert.InRange(told.Sum(change => change.CalculateSize()), 1, 1000);
    }

    [Fact]
    public void Fit_DeletedObject_HasNoNewOne()
    {
        var told = Assert.Single(AuditContents.Fit([new AuditChange { Old = Change("a", 5000).New }], 0));

        Assert.Equal(("Resource/a", null), (told.Old.Title(), told.New));
    }

    private static AuditChange Change(string name, int bytes) => new()
    {
        New = new Object
        {
            Metadata = new ObjectMeta { Name = name },
            Resource = new ResourceSpec { Parameters = { ["p"] = new string('x', bytes) } },
        },
    };
}
