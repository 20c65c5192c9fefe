using Microkernel.EndToEnd.Hosts;

namespace Microkernel.EndToEnd;

/// <summary>Runs programs of <c>make deb ARCH=arm64</c> on a host of the lab, by qemu-user.</summary>
internal static class Arm64Packages
{
    private static readonly string Artifacts = Path.Combine(LabPaths.Repository, "artifacts");

    /// <summary>Unpacks a package into the host's folder.</summary>
    public static void Unpack(Host host, string package)
    {
        var folder = Path.Combine(Artifacts, "arm64", "deb");
        Assert.SkipUnless(Directory.Exists(folder), "No packages for arm64: run 'make sysroot deb ARCH=arm64'.");
        var file = Directory.GetFiles(folder, $"{package}_*_arm64.deb").Single();
        Subprocess.Run("dpkg-deb", "--extract", file, Path.Combine(host.Home, "arm64")).Succeeded();
    }

    /// <summary>Unpacks a package into the host's folder, and returns the command that runs a program of it.</summary>
    public static string[] Install(Host host, string package, string program)
    {
        Unpack(host, package);
        // The processor of small boards, which has none of the later extensions.
        return
        [
            "qemu-aarch64", "-cpu", "cortex-a53", "-L", LabPaths.OnHost(Path.Combine(Artifacts, "sysroot-arm64")),
            $"/run/host/arm64{program}",
        ];
    }
}
