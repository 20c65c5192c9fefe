using System.Text.RegularExpressions;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Drill.Checks;

/// <summary>Something that a resource needs of its host.</summary>
/// <param name="Parameter">The parameter that names it, or <see cref="HostRequirements.Agent"/>.</param>
/// <param name="OnSource">Its name where the resource runs.</param>
/// <param name="OnTarget">Its name on the target; another one where the parameter is given for each node.</param>
/// <param name="IsDefault">Whether the agent may do without it, as without its default or an image to pull.</param>
internal sealed record HostRequirement(
    string Parameter, HostQuestion OnSource, HostQuestion OnTarget, bool IsDefault = false)
{
    /// <summary>The script or unit that names it as a program.</summary>
    public string? StartedBy { get; init; }
}

/// <summary>
/// Derives from a resource's agent and parameters what it requires of a host. No metadata states this, so names and
/// values are used. Pure.
/// </summary>
internal static partial class HostRequirements
{
    /// <summary>Stands for the agent itself where a parameter is named.</summary>
    public const string Agent = "agent";

    /// <summary>What is there was made by a running service, or by the kernel for one.</summary>
    private static readonly string[] Transient =
        ["/run/", "/var/run/", "/tmp/", "/var/tmp/", "/var/log/", "/var/lock/", "/dev/shm/", "/proc/", "/sys/"];

    public static readonly string[] AddressAgents = ["IPaddr", "IPaddr2", "IPv6addr"];

    private static readonly string[] WithoutFiles =
        [.. AddressAgents, "IPsrcaddr", "Route", "SendArp", "portblock", "ping", "ethmonitor", "Dummy", "MailTo"];

    public static IEnumerable<HostRequirement> Of(
        ResourceSpec resource, AgentInfo description, string source, string target)
    {
        if (OfAgent(resource.Agent) is { } own)
        {
            yield return new HostRequirement(Agent, own, own);
        }

        var (here, there) = (ValuesOn(resource, source), ValuesOn(resource, target));
        foreach (var (name, value) in there.OrderBy(pair => pair.Key, StringComparer.Ordinal))
        {
            if (Question(resource, name, value) is { } question
                && Question(resource, name, here.GetValueOrDefault(name, "")) is { } known)
            {
                yield return new HostRequirement(name, known, question);
            }
        }

        if (Images(resource) is { } images)
        {
            var mayPull = there.GetValueOrDefault("allow_pull") is "true" or "yes" or "on" or "1";
            yield return new HostRequirement("image", images, images, IsDefault: mayPull);
        }

        foreach (var parameter in description.Parameters.Where(parameter => !there.ContainsKey(parameter.Name)))
        {
            if (Question(resource, parameter.Name, parameter.DefaultValue) is { Kind: Kind.Path } question)
            {
                yield return new HostRequirement(parameter.Name, question, question, IsDefault: true);
            }
        }
    }

    /// <summary>The programs of a script or unit, or the images of a project, as the active host has it.</summary>
    public static IEnumerable<HostRequirement> Of(HostRequirement agent, HostFact found) =>
        found.Programs.Where(path => !IsTransient(path))
            .Select(path => new HostRequirement(
                Agent, Ask(Kind.Path, path), Ask(Kind.Path, path))
            { StartedBy = agent.OnTarget.Name })
            .Concat(found.Needs.Where(need => need.Question.Kind == Kind.Image)
                .Select(need => agent with { OnSource = need.Question, OnTarget = need.Question }));

    /// <summary>
    /// Whether a resource of this agent may bring files, devices or interfaces for those that start after it.
    /// </summary>
    public static bool MayProvide(string agent) => !WithoutFiles.Contains(TypeOf(agent));

    /// <summary>Whether a resource of this agent only sets something up, and leaves no process.</summary>
    public static bool IsPassive(string agent) => agent.Split(':')[0] is "drbd" or "md" or "iscsi" or "multipath"
        || !MayProvide(agent) || TypeOf(agent) is "Filesystem" or "symlink" or "LVM-activate" or "exportfs";

    /// <summary>Whether a start is known to fail without a program that the agent looks for.</summary>
    public static bool NeedsTool(ResourceSpec resource, string tool) =>
        (resource.Agent, tool) is ("ocf:heartbeat:apache", Traits.HttpClient)
        && resource.Parameters.GetValueOrDefault("client", "") is "" or "curl" or "wget";

    /// <summary>The address that a resource moves; null if it is none.</summary>
    public static string? AddressOf(ResourceSpec resource) => AddressAgents.Contains(TypeOf(resource.Agent))
        ? resource.Parameters.GetValueOrDefault("ip") ?? resource.Parameters.GetValueOrDefault("ipv6addr")
        : null;

    /// <summary>
    /// The question for the processes of a resource. There is none for guests and containers, whose managers choose
    /// ports and hand out files at each start.
    /// </summary>
    public static HostQuestion? Processes(V1.Object resource)
    {
        var spec = resource.Resource;
        if (OfAgent(spec.Agent) is null || IsPassive(spec.Agent)
            || TypeOf(spec.Agent) is "VirtualDomain" or "Xen" or "docker" or "docker-compose" or "podman" or "lxc")
        {
            return null;
        }

        var pidFiles = spec.Parameters.Where(pair => pair.Key.Contains("pid", StringComparison.OrdinalIgnoreCase))
            .Select(pair => pair.Value).Where(Path.IsPathRooted);
        var name = spec.InstanceName.Length > 0 ? spec.InstanceName : resource.Name();
        return new HostQuestion(Ask(Kind.Service, name)) { Arguments = { spec.Agent, pidFiles } };
    }

    /// <summary>Where the comparison with the running service begins.</summary>
    public static IEnumerable<Dependency> Roots(
        ResourceSpec resource, IReadOnlyList<HostRequirement> declared, HostFact service)
    {
        var user = service.Trait(Traits.User);
        foreach (var need in declared.Where(need => !need.IsDefault))
        {
            var question = need.OnSource;
            if (question.Kind is Kind.Unit or Kind.Script || need.Parameter == Agent)
            {
                yield return new Dependency(question, Evidence.Used) { IsDeclared = true };
            }
            else if (question.Kind == Kind.Path && !IsPassive(resource.Agent))
            {
                yield return new Dependency(new(question) { User = user }, Evidence.Used) { IsDeclared = true };
            }
        }

        foreach (var need in service.Needs)
        {
            yield return new Dependency(need.Question, need.Evidence);
        }

        if (AddressOf(resource) is { } address)
        {
            yield return new Dependency(Ask(Kind.Routes, address), Evidence.Used);
            // Without it the start succeeds, but clients keep sending to the lost host.
            foreach (var folder in (string[])["lib", "libexec"])
            {
                yield return new(Ask(Kind.Path, $"/usr/{folder}/heartbeat/send_arp", Use.Program), Evidence.Named);
            }
        }
    }

    private static HostQuestion? Images(ResourceSpec resource) => TypeOf(resource.Agent) switch
    {
        "docker" or "podman" when resource.Parameters.TryGetValue("image", out var image) =>
            new(Ask(Kind.Image, image)) { Arguments = { TypeOf(resource.Agent) } },
        "docker-compose" when resource.Parameters.TryGetValue("dirpath", out var folder) => Ask(
            Kind.ComposeProject,
            Path.Join(folder, resource.Parameters.GetValueOrDefault("ymlfile", "docker-compose.yml"))),
        _ => null,
    };

    private static bool IsTransient(string path) =>
        Transient.Any(folder => path.StartsWith(folder, StringComparison.Ordinal));

    private static string TypeOf(string agent) => agent[(agent.LastIndexOf(':') + 1)..];

    private static HostQuestion? OfAgent(string agent) => agent.Split(':', 2) switch
    {
        ["ocf", var name] => Ask(Kind.Path, "/usr/lib/ocf/resource.d/" + name.Replace(':', '/'), Use.Library),
        ["lsb", var script] => Ask(Kind.Script, script.StartsWith('/') ? script : "/etc/init.d/" + script),
        ["systemd" or "service", var unit] => Ask(Kind.Unit, unit),
        _ => null,
    };

    private static Dictionary<string, string> ValuesOn(ResourceSpec resource, string node)
    {
        var prefix = $"on.{node}.";
        var values = resource.Parameters.Where(pair => !pair.Key.StartsWith("on.", StringComparison.Ordinal))
            .ToDictionary();
        foreach (var (name, value) in resource.Parameters.Where(pair => pair.Key.StartsWith(
            prefix, StringComparison.Ordinal)))
        {
            values[name[prefix.Length..]] = value;
        }

        return values;
    }

    private static HostQuestion? Question(ResourceSpec resource, string name, string value) =>
        (TypeOf(resource.Agent), name) switch
        {
            _ when value.Length == 0 => null,
            // An image is copied once, and the libvirt driver checks hosts itself.
            _ when (resource.Agent, name) is ("drbd:volume", "image") or ("libvirt:domain", _) => null,
            // What the agent makes itself.
            ("Filesystem", "directory") => null,
            (_, "device") when resource.Agent == "md:array" => null,
            _ when resource.Agent == "drbd:resource" && name.EndsWith("device", StringComparison.Ordinal) => null,
            ("Filesystem", "device") when DiskLabel().Match(value) is { Success: true } label =>
                Ask(
                    Kind.Path,
                    $"/dev/disk/by-{(label.Groups[1].Value.Contains('U', StringComparison.Ordinal) ? "uuid" : "label")}/{label.Groups[2].Value}"),
            (_, "nic") => Ask(Kind.Interface, value.Split(':')[0]),
            (var type, "ip" or "ipv6addr") when AddressAgents.Contains(type)
                && !resource.Parameters.ContainsKey("nic") => Ask(Kind.Address, value),
            _ when User().IsMatch(name) => Ask(Kind.User, value),
            _ when !value.StartsWith('/') || Output().IsMatch(name) || IsTransient(value) => null,
            // Of a command line the program.
            _ => Ask(Kind.Path, Command().IsMatch(name) ? value.Split(' ')[0] : value),
        };

    private static HostQuestion Ask(Kind kind, string name, Use use = Use.Unspecified) =>
        new() { Kind = kind, Name = name, Use = use };

    [GeneratedRegex(@"^(UUID=|LABEL=|-U ?|-L ?)(\S+)$")]
    private static partial Regex DiskLabel();

    /// <summary>
    /// Names of parameters for a user of the host; those for tests, monitors and replication are a database's own.
    /// </summary>
    [GeneratedRegex("^(?!test|monitor|check|repl|admin|db)(.*[_-])?user$|^pgdba$", RegexOptions.IgnoreCase)]
    private static partial Regex User();

    /// <summary>Names of parameters for what a service writes, and for paths of URLs.</summary>
    [GeneratedRegex(
        "pid|(?<!cata|sys)log(?!i[nc])|state|status|sock|(?<!b)lock|tmp|temp(?!l)|cache|errfile|output|^link$|ur[li]$",
        RegexOptions.IgnoreCase)]
    private static partial Regex Output();

    [GeneratedRegex("cmd|command|script|hook|exec", RegexOptions.IgnoreCase)]
    private static partial Regex Command();
}
