using Microkernel.Core.Machine;

namespace Microkernel.Core.Tests.Throttling;

public sealed class HostPressureTests : IDisposable
{
    private readonly string _proc = Directory.CreateTempSubdirectory("pressure").FullName;
    private readonly ManualTime _time = new();

    [Fact]
    public void Processors_StalledHalfOfTheTime_IsOneHalf()
    {
        var pressure = new HostPressure(_time, _proc);
        WriteStalled(TimeSpan.FromSeconds(100));
        Assert.Equal(0, pressure.Processors);

        _time.Advance(TimeSpan.FromSeconds(2));
        WriteStalled(TimeSpan.FromSeconds(101));

        Assert.Equal(0.5, pressure.Processors, 3);
    }

    [Fact]
    public void Processors_KernelWithoutPressure_CountsWhatWantsToRun()
    {
        File.WriteAllText(
            Path.Combine(_proc, "loadavg"), $"0.1 0.1 0.1 {Environment.ProcessorCount * 3 / 2.0:F0}/200 4711\n");

        var share = new HostPressure(_time, _proc).Processors;

        Assert.InRange(share, 0.25, 1);
    }

    [Fact]
    public void Processors_NothingToRead_IsNone() => Assert.Equal(0, new HostPressure(_time, _proc).Processors);

    public void Dispose() => Directory.Delete(_proc, recursive: true);

    private void WriteStalled(TimeSpan total)
    {
        Directory.CreateDirectory(Path.Combine(_proc, "pressure"));
        File.WriteAllText(Path.Combine(_proc, "pressure/cpu"),
            $"some avg10=0.00 avg60=0.00 avg300=0.00 total={total.TotalMicroseconds:F0}\nfull avg10=0.00 avg60=0.00 avg300=0.00 total=0\n");
    }
}
