using Microkernel.SignIn;

namespace Microkernel.Drivers.Tests.SignIn;

public sealed class AttemptLimitTests
{
    private readonly ManualTime _time = new();
    private readonly AttemptLimit _limit;

    public AttemptLimitTests() => _limit = new AttemptLimit(_time);

    [Fact]
    public void Failure_KeepsTheSidecarFromIdling_WhileItCounts()
    {
        Fail(1, _ => "anna", _ => "10.0.0.1");
        Assert.True(_limit.IsCounting);

        _time.Advance(AttemptLimit.Window);

        Assert.False(_limit.IsCounting);
    }

    [Fact]
    public void Name_FailedFiveTimes_WaitsUntilTheFirstFailureIsOver_ButOnlyAtThatAddress()
    {
        Fail(1, _ => "anna", _ => "10.0.0.1");
        _time.Advance(TimeSpan.FromMinutes(3));
        Fail(AttemptLimit.PerNameAndAddress - 1, _ => "anna", _ => "10.0.0.1");

        Assert.Equal(TimeSpan.FromMinutes(7), _limit.TryBegin("anna", "10.0.0.1"));
        Assert.Null(_limit.TryBegin("anna", "10.0.0.2"));
        Assert.Null(_limit.TryBegin("otto", "10.0.0.1"));
        _time.Advance(TimeSpan.FromMinutes(7));
        Assert.Null(_limit.TryBegin("anna", "10.0.0.1"));
        Assert.Equal(TimeSpan.FromMinutes(3), _limit.TryBegin("anna", "10.0.0.1"));
    }

    [Theory]
    [InlineData("ANNA", "2001:db8::1")]
    [InlineData(" anna ", "2001:db8::1")]
    [InlineData("anna", "2001:db8::ffff:2")]
    public void Name_SpeltOtherwiseOrFromTheSameNetworkOfIpv6_CountsAsTheSame(string name, string origin)
    {
        Fail(AttemptLimit.PerNameAndAddress, _ => "anna", _ => "2001:db8::1");

        Assert.NotNull(_limit.TryBegin(name, origin));
    }

    [Fact]
    public void Address_FailedWithManyNames_Waits_AlsoAfterASuccessOfItsOwn()
    {
        Fail(AttemptLimit.PerAddress - 1, number => $"user{number}", _ => "10.0.0.1");
        Assert.Null(_limit.TryBegin("vera", "10.0.0.1"));
        _limit.Succeeded("vera", "10.0.0.1");
        Fail(1, _ => "", _ => "10.0.0.1");

        Assert.Equal(AttemptLimit.Window, _limit.TryBegin("anna", "10.0.0.1"));
    }

    [Fact]
    public void Name_FailedFromManyAddresses_WaitsEverywhere()
    {
        Fail(AttemptLimit.PerName, _ => "anna", number => $"10.0.0.{number}");

        Assert.NotNull(_limit.TryBegin("anna", "10.0.1.1"));
    }

    [Theory]
    [InlineData("anna")]
    [InlineData("")]
    public void Successes_NeverCount(string name)
    {
        for (var attempt = 0; attempt < 2 * AttemptLimit.PerName; attempt++)
        {
            Assert.Null(_limit.TryBegin(name, "10.0.0.1"));
            _limit.Succeeded(name, "10.0.0.1");
        }
    }

    private void Fail(int count, Func<int, string> name, Func<int, string> origin)
    {
        for (var number = 0; number < count; number++)
        {
            Assert.Null(_limit.TryBegin(name(number), origin(number)));
        }
    }
}
