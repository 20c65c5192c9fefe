using Microkernel.Core.Drivers.Supervision;

namespace Microkernel.Core.Tests.Drivers;

public sealed class VersionInChargeTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("driver").FullName;

    [Fact]
    public void Program_RefusedAfterItReplacedTheActingOne_IsNotStartedUntilItIsReplacedAgain()
    {
        var (record, manifest) = ($"{_folder}/record", new DriverManifest { Name = "a", Program = $"{_folder}/a" });
        File.Copy("/bin/false", manifest.Program);
        new VersionInCharge(record).Refuse(DriverProgram.At(manifest.Program));

        Assert.Throws<FileNotFoundException>(() => new VersionInCharge(record).ToStart(manifest));

        File.Copy("/bin/true", manifest.Program, overwrite: true);
        Assert.Equal(manifest.Program, new VersionInCharge(record).ToStart(manifest).Path);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);
}
