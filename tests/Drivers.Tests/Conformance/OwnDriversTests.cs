using Microkernel.Drivers.Iscsi.Tests.Targets;

namespace Microkernel.Conformance.Tests;

/// <summary>Every driver that comes with Microkernel keeps to the protocol.</summary>
public sealed class OwnDriversTests
{
    [Fact]
    public async Task Heartbeat_Verified_KeepsToTheProtocol()
    {
        await using var driver = await StartAsync("heartbeat", "--realtime-priority", "0", "--nice", "0");
        AssertConforms(await driver.VerifyAsync(),
            sections: ["Socket", "Handshake", "State stream", "Heartbeat", "Drain"]);
    }

    [Fact]
    public async Task Fencing_Verified_KeepsToTheProtocol()
    {
        await using var driver = await StartAsync("fencing");
        AssertConforms(
            await driver.VerifyAsync("fence:null"),
                sections: ["Fencing orders", "Fencing operations", "Secrets", "Drain"]);
    }

    [Fact]
    public async Task Ocf_Verified_KeepsToTheProtocol()
    {
        const string Dummy = "/usr/lib/ocf/resource.d/heartbeat/Dummy";
        Assert.SkipUnless(File.Exists(Dummy), "resource-agents is not installed");
        await using var driver = await StartAsync("ocf");
        AssertConforms(
            await driver.VerifyAsync("ocf:heartbeat:Dummy"),
            sections: ["Resource orders", "Resource operations", "Validation", "Adoption", "Secrets", "Drain"]);
    }

    [Fact]
    public async Task Iscsi_Verified_KeepsToTheProtocol()
    {
        await using var daemon = await TgtDaemon.StartAsync();
        var disk = Path.GetTempFileName();
        await File.WriteAllBytesAsync(disk, new byte[1 << 20], TestContext.Current.CancellationToken);
        await using var driver = await StartAsync("iscsi", "--tgt-control-port", $"{daemon.Port}");
        AssertConforms(
            await driver.VerifyAsync(
                "iscsi:target", ("implementation", "tgt"), ("iqn", "iqn.2026-01.org.example:verify"),
                ("lun.1.device", disk), ("portals", $"127.0.0.1:{daemon.Port}")),
            sections: ["Resource orders", "Resource operations", "Validation", "Adoption", "Secrets", "Drain"]);
        File.Delete(disk);
    }

    [Fact]
    public async Task Md_Verified_KeepsToTheProtocol()
    {
        await using var driver = await StartAsync("md");
        AssertConforms(await driver.VerifyAsync(), sections: ["Socket", "Handshake", "State stream", "Drain"]);
    }

    [Fact]
    public async Task Multipath_Verified_KeepsToTheProtocol()
    {
        await using var driver = await StartAsync("multipath");
        AssertConforms(await driver.VerifyAsync(), sections: ["Socket", "Handshake", "State stream", "Drain"]);
    }

    [Fact]
    public async Task Bonding_Verified_KeepsToTheProtocol()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root");
        var notes = Directory.CreateTempSubdirectory("mkb");
        await using var driver = await StartAsync("bonding", "--state-dir", notes.FullName);
        AssertConforms(
            await driver.VerifyAsync("bonding:bridge", ("device", "mkverify0"), ("on-stop", "remove")),
            sections: ["Resource orders", "Resource operations", "Validation", "Adoption", "Secrets", "Drain"]);
        notes.Delete(recursive: true);
    }

    /// <summary>Without the kernel's lock manager no lockspace: the rest of the protocol.</summary>
    [Fact]
    public async Task Dlm_Verified_KeepsToTheProtocol()
    {
        var notes = Directory.CreateTempSubdirectory("mkl");
        await using var driver = await StartAsync("dlm", "--state-dir", notes.FullName);
        AssertConforms(
            await driver.VerifyAsync(), sections: ["Resource orders", "Validation", "Adoption", "Secrets", "Drain"]);
        notes.Delete(recursive: true);
    }

    /// <summary>Without a hypervisor no guest: the rest of the protocol.</summary>
    [Theory]
    [InlineData("xen")]
    [InlineData("libvirt")]
    public async Task Hypervisor_Verified_KeepsToTheProtocol(string name)
    {
        await using var driver = await StartAsync(name);
        AssertConforms(
            await driver.VerifyAsync(),
            sections: ["Resource orders", "Validation", "Adoption", "Secrets", "Drain"]);
    }

    /// <summary>Without the kernel's module no disk: <c>DrbdTests</c> has the rest, on a kernel that has it.</summary>
    [Fact]
    public async Task Drbd_Verified_KeepsToTheProtocol()
    {
        await using var driver = await StartAsync("drbd");
        AssertConforms(
            await driver.VerifyAsync(),
            sections: ["Resource orders", "Validation", "Adoption", "Secrets", "Drain"]);
    }

    [Fact]
    public async Task Journal_Verified_KeepsToTheProtocol()
    {
        var files = Directory.CreateTempSubdirectory("mkj");
        await using var driver = await DriverUnderTest.StartAsync(
            "journal", TestedProgram.PathOf("microkernel-journal"), "--directory", files.FullName);
        AssertConforms(
            await driver.VerifyAsync(), sections: ["Socket", "Handshake", "State stream", "Journal", "Drain"]);
        files.Delete(recursive: true);
    }

    [Fact]
    public async Task Notify_Verified_KeepsToTheProtocol()
    {
        await using var driver = await DriverUnderTest.StartAsync(
            "notify", TestedProgram.PathOf("microkernel-notify"));
        AssertConforms(
            await driver.VerifyAsync(), sections: ["Socket", "Handshake", "State stream", "Drain"], checksMin: 30);
    }

    [Fact]
    public async Task SignIn_Verified_KeepsToTheProtocol()
    {
        await using var driver = await DriverUnderTest.StartAsync(
            "signin", TestedProgram.PathOf("microkernel-signin"));
        AssertConforms(
            await driver.VerifyAsync(), sections: ["Socket", "Handshake", "State stream", "Drain"], checksMin: 30);
    }

    [Fact]
    public async Task Sample_Verified_KeepsToTheProtocol()
    {
        var pids = Directory.CreateTempSubdirectory("mkp");
        await using var driver = await DriverUnderTest.StartAsync(
            "process", Path.Combine(AppContext.BaseDirectory, "microkernel-driver-process"),
            "--pid-dir", pids.FullName);
        AssertConforms(
            await driver.VerifyAsync("process:daemon", ("program", "/bin/sleep"), ("arguments", "3600")),
            sections: ["Resource orders", "Resource operations", "Validation", "Adoption", "Secrets", "Drain"]);
        pids.Delete(recursive: true);
    }

    /// <summary>Nothing fails, and in these sections nearly everything was really seen.</summary>
    internal static void AssertConforms(IReadOnlyList<CheckResult> results, string[] sections, int checksMin = 40)
    {
        Assert.DoesNotContain(results, result => result.Outcome == CheckOutcome.Failed);
        foreach (var section in sections)
        {
            Assert.Contains(results, result => result.Section == section && result.Outcome == CheckOutcome.Passed);
        }

        Assert.True(
            results.Count(result => result.Outcome == CheckOutcome.Passed) >= checksMin,
                "too few checks were made to say anything");
    }

    private static Task<DriverUnderTest> StartAsync(string name, params string[] arguments) =>
        DriverUnderTest.StartAsync(name, TestedProgram.PathOf("microkernel-driver-" + name), arguments);
}
