using System.Security.Cryptography;
using System.Text;
using Microkernel.EndToEnd.Processes;

namespace Microkernel.EndToEnd.Machines;

/// <summary>What virtual machines start from: a kernel and a disk made of Debian packages, kept between runs.</summary>
/// <remarks>
/// It lies in <c>$XDG_CACHE_HOME/microkernel-lab</c>, in a folder named after what it is made from: who changes that
/// gets a new one.
/// </remarks>
public static class MachineImage
{
    /// <summary>
    /// Variable that names Debian's release on the machines' disk, as <c>trixie</c>. Default: <c>bookworm</c>.
    /// </summary>
    public const string SuiteVariable = "MICROKERNEL_LAB_SUITE";

    /// <summary>
    /// Variable that names another kernel than the release's own: the newest of a suite, as <c>trixie-backports</c>, or
    /// <c>SUITE/PACKAGE</c>.
    /// </summary>
    public const string KernelVariable = "MICROKERNEL_LAB_KERNEL";

    private static readonly string OtherKernel = Environment.GetEnvironmentVariable(KernelVariable) ?? "";
    private static readonly TimeSpan BuildTimeout = TimeSpan.FromMinutes(20);
    private static readonly Lazy<string> Folder = new(FindFolder);

    /// <summary>Gets Debian's release.</summary>
    internal static string Suite =>
        Environment.GetEnvironmentVariable(SuiteVariable) is { Length: > 0 } set ? set : "bookworm";

    /// <summary>Gets the folder of all images.</summary>
    internal static string Cache => Path.Combine(
        Environment.GetEnvironmentVariable("XDG_CACHE_HOME") is { Length: > 0 } set
            ? set
            : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".cache"),
        "microkernel-lab");

    /// <summary>Gets the folder of the image, whether it is built or not.</summary>
    public static string Directory => OtherKernel.Length == 0 ? Folder.Value : $"{Folder.Value}-{Hash(OtherKernel)}";

    /// <summary>Gets the kernel.</summary>
    public static string Kernel => Path.Combine(Directory, "vmlinuz");

    /// <summary>Gets the initial RAM disk.</summary>
    public static string InitialRamDisk => Path.Combine(Directory, "initrd");

    /// <summary>Gets the hypervisor of machines that have one below their kernel.</summary>
    public static string Xen => Path.Combine(Directory, "xen");

    /// <summary>Gets the disk that each machine's own lies over.</summary>
    public static string Disk => Path.Combine(Directory, "disk.ext4");

    /// <summary>Gets whether it is built.</summary>
    public static bool Exists => File.Exists(Disk);

    /// <summary>Builds the image unless it is there, and the state that machines resume from.</summary>
    /// <exception cref="CommandFailedException">It cannot be built; the message has the tool's words.</exception>
    public static async Task PrepareAsync(CancellationToken cancellationToken = default)
    {
        await BuildAsync("machine/build-image", [Suite], Folder.Value, cancellationToken);
        if (OtherKernel.Length > 0)
        {
            await BuildAsync("replace-kernel", [OtherKernel, Folder.Value], Directory, cancellationToken);
        }

        await using var turn = await LockAsync(Directory, cancellationToken);
        if (!SavedState.Exists)
        {
            await SavedState.CreateAsync(cancellationToken);
        }
    }

    /// <summary>
    /// Makes a folder and waits for its lock: several runs of the tests may want to fill it at the same time.
    /// </summary>
    internal static async Task<FileStream> LockAsync(string folder, CancellationToken cancellationToken)
    {
        System.IO.Directory.CreateDirectory(folder);
        while (true)
        {
            try
            {
                return new FileStream(
                    Path.Combine(folder, "lock"), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
            }
            catch (IOException)
            {
                await Task.Delay(200, cancellationToken);
            }
        }
    }

    /// <summary>Runs a script that fills a folder, its last argument, unless the folder has a disk.</summary>
    internal static async Task BuildAsync(
        string script, string[] arguments, string folder, CancellationToken cancellationToken)
    {
        await using var turn = await LockAsync(folder, cancellationToken);
        if (!File.Exists(Path.Combine(folder, Path.GetFileName(Disk))))
        {
            string[] build = ["sh", LabPaths.Asset(script), .. arguments, folder];
            (await Command.RunAsync(build, null, BuildTimeout, cancellationToken)).EnsureSuccess();
        }
    }

    private static string FindFolder()
    {
        var parts = System.IO.Directory.EnumerateFiles(LabPaths.Asset("machine")).Order(StringComparer.Ordinal)
            .Select(File.ReadAllText);
        return Path.Combine(Cache, Hash(string.Concat(parts.Append(Suite))));
    }

    /// <summary>Returns a short name for a text.</summary>
    internal static string Hash(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..12];
}
