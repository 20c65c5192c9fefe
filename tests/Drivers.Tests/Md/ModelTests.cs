namespace Microkernel.Drivers.Tests.Md;

public sealed class ModelTests
{
    private const int Seeds = 300, Events = 1000;

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void Array_UnderAnyFailures_UsesOnlyLegsWithEveryAcknowledgedWriteAndBecomesWhole(int legs)
    {
        var (refused, degraded) = (0, 0);
        for (var seed = 0; seed < Seeds; seed++)
        {
            var model = new ArrayModel(legs, seed);
            model.Play(Events);
            model.Calm();

            Assert.Null(model.Loss);
            Assert.True(model.IsWhole, $"seed {seed}: not whole after everything has returned");
            (refused, degraded) = (refused + model.Starts.Refused, degraded + model.Starts.Degraded);
        }

        Assert.True(refused > Seeds && degraded > Seeds, $"only {refused} refusals and {degraded} degraded starts");
    }

    [Fact]
    public void Mirror_WhoseWritesDoNotWaitForTheStore_LosesSome()
    {
        Assert.Contains(Enumerable.Range(0, Seeds), seed =>
        {
            var model = new ArrayModel(legs: 2, seed, waitsForStore: false);
            model.Play(Events);
            return model.Loss is not null;
        });
    }
}
