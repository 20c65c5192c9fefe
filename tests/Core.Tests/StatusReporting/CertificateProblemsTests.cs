using Microkernel.Api.StatusReporting;
using Microkernel.Kernel.State;
using Microkernel.Security.Tests;
using Microkernel.V1;

namespace Microkernel.Core.Tests.StatusReporting;

public sealed class CertificateProblemsTests
{
    [Theory]
    [InlineData(-1, Severity.Critical)]
    [InlineData(70, null)]
    [InlineData(85, Severity.Warning)]
    [InlineData(100, Severity.Critical)]
    public void Of_CertificateOf90Days_IsAProblemNearAndBeyondItsEnds(int day, Severity? severity)
    {
        using var pki = new TestPki();
        var own = pki.Identity(
            Microkernel.Security.Identities.Role.Node, "a", lifetime: TimeSpan.FromDays(90)).Certificate;

        Assert.Equal(severity, CertificateProblems.Of("a", own, ClusterSnapshot.Empty, TestPki.Now.AddDays(day))
            .SingleOrDefault()?.Severity);
    }
}
