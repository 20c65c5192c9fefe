using Microkernel.Api.StatusReporting;
using Microkernel.V1;

namespace Microkernel.Core.Tests.StatusReporting;

public sealed class LoggedProblemsTests
{
    private readonly LoggedProblems _logged = new();

    [Fact]
    public void Election_OfAMoment_LogsNothing()
    {
        Assert.Equal("+MK-CLOCK", Take(null, "MK-CLOCK"));
        Assert.Equal("", Take(TimeSpan.FromMilliseconds(100), "MK-QUORUM-LOST", "MK-CLOCK"));
        Assert.Equal("", Take(null, "MK-CLOCK"));
    }

    [Fact]
    public void Quorum_StaysLost_IsLoggedWithItsEndAndWithoutOldProblems()
    {
        Assert.Equal("+MK-QUORUM-LOST", Take(TimeSpan.FromSeconds(5), "MK-QUORUM-LOST", "MK-CLOCK"));
        Assert.Equal("MK-QUORUM-LOST", Assert.Single(_logged.Take(null, null).Gone).Code);
    }

    [Fact]
    public void Leader_LosesItsQuorum_DoesNotCallTheOtherProblemsResolved()
    {
        Take(null, "MK-CLOCK");

        Assert.Equal("+MK-QUORUM-LOST", Take(TimeSpan.FromSeconds(5), "MK-QUORUM-LOST", "MK-CLOCK"));
    }

    private string Take(TimeSpan? withoutQuorum, params string[] codes)
    {
        var status = new GetStatusResponse { Node = "a", Leader = "a", Quorate = withoutQuorum is null };
        status.Problems.Add(codes.Select(code => new Problem { Code = code, About = new ObjectReference() }));
        var (appeared, gone) = _logged.Take(status, withoutQuorum);
        return string.Join(
            ' ', appeared.Select(problem => "+" + problem.Code).Concat(gone.Select(problem => "-" + problem.Code)));
    }
}
