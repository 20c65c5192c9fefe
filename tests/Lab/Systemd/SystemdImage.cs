using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Machines;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Topology;
using Microkernel.EndToEnd.UserMode;

namespace Microkernel.EndToEnd.Systemd;

/// <summary>What hosts with systemd are made of: Debian's root, and our packages for them to install.</summary>
/// <remarks>Each is made once, in a folder named after what it is made from.</remarks>
public static class SystemdImage
{
    /// <summary>
    /// The user of this machine who is root on the hosts; the first of a range that systemd keeps for containers.
    /// </summary>
    internal const string FirstUser = "1878982656";

    /// <summary>Where hosts see <c>artifacts/publish</c>.</summary>
    public const string ProgramsOnHost = "/opt/microkernel";

    private static readonly TimeSpan BuildTimeout = TimeSpan.FromMinutes(20);
    private static readonly string BuildRoot = LabPaths.Asset("systemd/build-root");
    private static readonly string Packaging = Path.Combine(LabPaths.Repository, "packaging");

    private static readonly Lazy<string> PackagesFolder = new(() => Path.Combine(
        LabPaths.Repository, "artifacts", "lab-packages", MachineImage.Hash(
            string.Concat(
                Directory.EnumerateFiles(Packaging, "*", SearchOption.AllDirectories).Concat(Scripts)
                    .Order(StringComparer.Ordinal).Select(File.ReadAllText).Append(ClusterPrograms.InstalledState)))));

    /// <summary>Gets the folder of the packages, with an index for apt.</summary>
    public static string Packages => PackagesFolder.Value;

    /// <summary>Gets what the packages contain as copies, and not as links.</summary>
    private static IEnumerable<string> Scripts =>
        Directory.EnumerateFiles(Published("Microkernel.EtcdGateway", "Member"))
            .Append(Published("Microkernel.Drivers.Drbd", "fence-peer"));

    /// <summary>Returns the root that a container's own disk lies over.</summary>
    public static string RootOf(HostSpec host) => Path.Combine(
        MachineImage.Cache,
        $"systemd-{MachineImage.Hash(File.ReadAllText(BuildRoot) + host.Suite + string.Join(',', host.Packages))}",
        "root");

    /// <summary>Returns what this machine lacks for such hosts, in words for the user; null when nothing.</summary>
    public static string? Missing()
    {
        string[] tools = ["systemd-nspawn", "mmdebstrap", "dh", "ipmi_sim"];
        string[] missing = [.. tools.Where(tool => !LabRequirements.IsInstalled(tool))];
        return !Environment.IsPrivilegedProcess ? "Hosts with systemd need root."
            : missing.Length > 0 ? $"Hosts with systemd need {string.Join(", ", missing)}: run 'make deps'."
            : HostControlGroup.Own() is null ? "Hosts with systemd need cgroup v2."
            : null;
    }

    /// <summary>
    /// Makes the roots of a lab's hosts and the packages unless they are there. The programs must be published.
    /// </summary>
    /// <exception cref="CommandFailedException">One cannot be made; the message has the tool's words.</exception>
    public static Task PrepareAsync(LabTopology topology, CancellationToken cancellationToken = default) =>
        Task.WhenAll(
        [
            .. topology.Hosts.Where(host => host.HasSystemd).Select(host => PrepareAsync(host, cancellationToken)),
            MakeAsync(
                Path.Combine(Packages, "Packages"), [Path.Combine(Packaging, "link-deb"), Packages, ProgramsOnHost],
                cancellationToken),
        ]);

    private static string Published(string program, string file) =>
        Path.Combine(LabPaths.Repository, "artifacts", "publish", program, "release", file);

    private static Task PrepareAsync(HostSpec host, CancellationToken cancellationToken) => host.Machine switch
    {
        null => MakeAsync(
            RootOf(host),
            ["sh", BuildRoot, host.Suite, Path.GetDirectoryName(RootOf(host))!, FirstUser, .. host.Packages],
            cancellationToken),
        { IsUserMode: true } => MakeAsync(
            new UserModeImage(host).Disk, new UserModeImage(host).BuildLine, cancellationToken),
        { IsStock: true } => StockImage.PrepareAsync(cancellationToken),
        _ => MachineImage.PrepareAsync(cancellationToken),
    };

    private static async Task MakeAsync(string result, string[] line, CancellationToken cancellationToken)
    {
        await using var turn = await MachineImage.LockAsync(Path.GetDirectoryName(result)!, cancellationToken);
        if (!Path.Exists(result))
        {
            (await Command.RunAsync(line, null, BuildTimeout, cancellationToken)).EnsureSuccess();
        }
    }
}
