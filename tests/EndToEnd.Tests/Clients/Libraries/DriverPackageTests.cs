using Microkernel.Security.Tests.Cluster;

namespace Microkernel.Clients.Tests.Libraries;

/// <summary>The drivers of samples/drivers, made outside of the repository from the built packages.</summary>
public sealed class DriverPackageTests : IDisposable
{
    private static readonly string Samples = Path.Combine(Repository.Root, "samples", "drivers");

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Driver_BuiltFromTheNuGetPackage_PassesVerify()
    {
        var driver = await BuiltLibraries.Current.CompileAsync(
            _folder.Path, "microkernel-driver-process", "Microkernel.Driver", $"{Samples}/csharp");

        await AssertVerifiedAsync(driver, "--pid-dir", _folder.File("pids"));
    }

    [Fact]
    public async Task Driver_WithThePythonPackage_PassesVerify()
    {
        await Shell.RunAsync(_folder.Path, $"""
            /usr/bin/python3 -m venv --system-site-packages --without-pip env
            env/bin/python -m pip install --no-index {await BuiltLibraries.Current.FileAsync("python")}
            cp {Samples}/python/*_driver.py .
            """);

        await AssertVerifiedAsync(_folder.File("env/bin/python"), _folder.File("process_driver.py"));
    }

    private async Task AssertVerifiedAsync(string program, params string[] arguments)
    {
        var (log, socket) = (_folder.File("log"), _folder.File("d/process/a.sock"));
        using var driver = Programs.Start(
            program, log, new Dictionary<string, string> { ["PROCESS_PID_DIR"] = _folder.File("pids") },
            [.. arguments, "--driver-dir", _folder.File("d"), "--instance", "a"]);
        try
        {
            await Eventually.TrueAsync(() => File.Exists(socket) || driver.HasExited, "the driver's socket");
            Assert.False(driver.HasExited, await File.ReadAllTextAsync(log));

            var verified = await Programs.RunAsync(
                "mkctl", new Dictionary<string, string>(), "driver", "verify", socket, "--agent", "process:daemon",
                "--parameter", "program=/bin/sleep", "--parameter", "arguments=3600");

            Assert.Matches(@"Resource operations\n\s+pass", verified.Succeeded().Output);
        }
        finally
        {
            driver.Kill(entireProcessTree: true);
            await driver.WaitForExitAsync();
        }
    }
}
