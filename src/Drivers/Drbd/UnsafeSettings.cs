using System.Globalization;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Kernel;

namespace Microkernel.Drivers.Drbd;

/// <summary>Finds settings with which DRBD works until a host is lost.</summary>
internal static class UnsafeSettings
{
    private const string Code = "MK-STORAGE-UNSAFE", Version = "drbd-version";

    /// <summary>Time to notice a lost host and fence it, during which DRBD suspends o2cb's heartbeat too.</summary>
    private const int FencingSeconds = 90;

    public static AttributeChange[] Attributes =>
        DrbdModule.IsLoaded ? [new() { Name = Version, Value = DrbdModule.IsNine ? "9" : "8.4" }] : [];

    public static ResourceProblem? OfThisHost(DrbdResource resource) =>
        Of(resource, resource.Volume is null ? O2cbSeconds("/sys/kernel/config/cluster") : null)
        ?? OfSelinux(resource, "/sys/fs/selinux/enforce");

    /// <summary>The kernel starts the handler that fences, so SELinux confines it, unlike our services.</summary>
    public static ResourceProblem? OfSelinux(DrbdResource resource, string modeFile) =>
        resource.Spec.AsksCore && File.Exists(modeFile) && File.ReadAllText(modeFile).Trim() == "1"
            ? new(
                Code, $"SELinux may keep DRBD from having a lost host fenced, and {resource.Name} would then hang.",
                "We ship no policy for that yet. Run 'setenforce 0', and set SELINUX=permissive in its configuration.")
            : null;

    /// <summary>Returns the first one. Pure.</summary>
    public static ResourceProblem? Of(DrbdResource resource, long? o2cbSeconds)
    {
        var (name, spec) = (resource.Name, resource.Spec);
        var hasQuorum = spec.Sections["options"].GetValueOrDefault("quorum", "off") != "off";
        if (spec.Sections["fencing"]["fencing"] == "dont-care" && !hasQuorum)
        {
            return new(
                Code, $"{name} has fencing=dont-care, so a copy with old data can take over.",
                $"mkctl set {name} fencing=resource-and-stonith");
        }

        var versions = resource.Nodes.IntersectBy(spec.Hosts.Select(host => host.Node), node => node.Name)
            .Select(node => node.Attributes.GetValueOrDefault(Version)).OfType<string>();
        if (versions.Distinct().Count() > 1)
        {
            return new(
                Code, $"{name} runs DRBD 9 beside 8.4, so a copy that has missed writes can pass for current.",
                "Finish the upgrade to DRBD 9 on all of its hosts.");
        }

        return o2cbSeconds < FencingSeconds && spec.Sections["net"].ContainsKey("allow-two-primaries")
            ? new(
                Code, $"o2cb resets this host if {name} waits {o2cbSeconds} s for its peer to be fenced.",
                "Set O2CB_IDLE_TIMEOUT_MS=90000 and O2CB_HEARTBEAT_THRESHOLD=46 on both hosts, and restart o2cb.")
            : null;
    }

    /// <summary>Returns the shorter of o2cb's two timeouts; null where o2cb does not run.</summary>
    public static long? O2cbSeconds(string clusters)
    {
        try
        {
            return (Directory.Exists(clusters) ? Directory.GetDirectories(clusters) : []).Min(one => (long?)Math.Min(
                Read($"{one}/idle_timeout_ms") / 1000, 2 * (Read($"{one}/heartbeat/dead_threshold") - 1)));
        }
        catch (IOException)
        {
            // o2cb is just being stopped.
            return null;
        }

        static long Read(string file) => long.Parse(File.ReadAllText(file), CultureInfo.InvariantCulture);
    }
}
