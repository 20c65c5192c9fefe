using Microkernel.Kernel.State;

namespace Microkernel.Core.Tests.State;

public sealed class CoreEpochTests : IDisposable
{
    private readonly ManualTime _time = new() { Wall = DateTimeOffset.UnixEpoch.AddYears(50) };
    private readonly string _directory = Directory.CreateTempSubdirectory().FullName;

    [Fact]
    public void Raise_EachStart_IsHigherThanTheLast()
    {
        var first = CoreEpoch.Raise(_directory, _time);

        Assert.Equal(first + 1, CoreEpoch.Raise(_directory, _time));
    }

    /// <summary>
    /// Drivers continue when a host is taken out of its cluster, and refuse a core with a lower number.
    /// </summary>
    [Fact]
    public void Raise_HostHasANewCluster_IsHigherThanInTheOldOne()
    {
        var old = Enumerable.Range(0, 100).Select(_ => CoreEpoch.Raise(Path.Combine(_directory, "old"), _time)).Last();

        _time.Advance(TimeSpan.FromDays(1));

        Assert.True(CoreEpoch.Raise(Path.Combine(_directory, "new"), _time) > old);
    }

    [Fact]
    public void Raise_DirectoryOfAnEarlierVersion_GoesOnFromItsNumber()
    {
        File.WriteAllText(Path.Combine(_directory, "core-epoch"), "7\n");

        Assert.Equal(8ul, CoreEpoch.Raise(_directory, _time));
    }

    [Fact]
    public void Raise_NodeRejoinsWithAClockThatIsBehind_IsHigherThanItsLastCore() =>
        Assert.Equal(uint.MaxValue + 1ul, CoreEpoch.Raise(_directory, _time, above: uint.MaxValue));

    public void Dispose() => Directory.Delete(_directory, recursive: true);
}
