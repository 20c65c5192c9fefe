using System.Reflection;
using Xunit.v3;

namespace Microkernel.EndToEnd.Tests;

/// <summary>Fails each test during which a lab has suffered a <see cref="Harm"/> that it does not expect.</summary>
/// <remarks>Tests run one at a time, and a lab may serve several.</remarks>
[AttributeUsage(AttributeTargets.Assembly)]
public sealed class EndChecksAttribute : BeforeAfterTestAttribute
{
    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        var expected = methodUnderTest.GetCustomAttributes<ExpectsAttribute>()
            .Concat(methodUnderTest.ReflectedType!.GetCustomAttributes<ExpectsAttribute>())
            .Select(attribute => attribute.Harm).ToList();
        var found = TestLab.TakeHarms().FindAll(one => !expected.Contains(one.Harm));
        Assert.True(found.Count == 0, string.Join('\n', found.Select(one => $"Unexpected {one.Harm}: {one.Line}")));
    }
}

/// <summary>Marks a test, or all of a class, that causes a harm on purpose.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method, AllowMultiple = true)]
public sealed class ExpectsAttribute(Harm harm) : Attribute
{
    public Harm Harm => harm;
}
