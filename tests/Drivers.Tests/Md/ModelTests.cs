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

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void Array_WhoseStoreIsRestored_UsesOnlyLegsWithEveryAcknowledgedWrite(int legs)
    {
        var models = WithRestore(legs, isNoticed: true).ToList();

        Assert.All(models, model => Assert.Null(model.Loss));
        // The others wait for an operator, as when a disk was replaced and so cannot be compared.
        Assert.InRange(models.Count(model => model.IsWhole), Seeds / 2, Seeds);
    }

    [Fact]
    public void Mirror_ThatTrustsARestoredRecord_LosesWrites() =>
        Assert.Contains(WithRestore(legs: 2, isNoticed: false), model => model.Loss is not null);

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

    private static IEnumerable<ArrayModel> WithRestore(int legs, bool isNoticed) =>
        Enumerable.Range(0, Seeds).Select(seed =>
        {
            var model = new ArrayModel(legs, seed);
            model.Calm();
            model.Play(Events);
            model.Restore(isNoticed);
            model.Play(Events);
            model.Calm();
            return model;
        });
}
