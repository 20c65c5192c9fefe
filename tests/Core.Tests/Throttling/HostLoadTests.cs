using Microkernel.Core.Machine;
using Microkernel.V1;

namespace Microkernel.Core.Tests.Throttling;

public sealed class HostLoadTests : IDisposable
{
    private readonly TestFolder _proc = new();

    [Fact]
    public void Read_FilesOfAKernel_GivesLoadProcessorsAndBytes()
    {
        File.WriteAllText(_proc.File("loadavg"), "1.25 0.80 0.40 2/310 4711\n");
        File.WriteAllText(_proc.File("stat"), "cpu  20 0 10\ncpu0 10 0 5\ncpu1 10 0 5\nctxt 99\n");
        File.WriteAllText(
            _proc.File("meminfo"), "MemTotal:        8192 kB\nMemFree:   512 kB\nMemAvailable:    2048 kB\n");

        Assert.Equal(
            new GetHostLoadResponse
            {
                Load = 1.25,
                Processors = 2,
                MemoryBytes = 8 << 20,
                AvailableMemoryBytes = 2 << 20,
            },
            HostLoad.Read(_proc.Path));
    }

    [Fact]
    public void Read_WithoutTheFiles_ClaimsNothing() =>
        Assert.Equal(new GetHostLoadResponse(), HostLoad.Read(_proc.Path));

    public void Dispose() => _proc.Dispose();
}
