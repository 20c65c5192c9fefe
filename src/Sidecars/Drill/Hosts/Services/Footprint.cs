using System.Text.RegularExpressions;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Drill.Hosts.Network;
using Microkernel.Drill.Hosts.Paths;
using Microkernel.Driver;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts.Services;

/// <summary>Reads from proc(5) what the processes of one running service use of their host.</summary>
internal sealed partial class Footprint(Accounts accounts, NetworkFacts network, TimeProvider time)
{
    private const string Deleted = " (deleted)";
    private const int FirstEphemeralPort = 32768, AccessModeBits = 3, FilesMax = 100, PeersMax = 10;

    private readonly HostFact _fact = new() { Type = "service" };
    private readonly HashSet<string> _open = [];

    public static HostFact AvailableMemory()
    {
        var memory = Files.OfKernel("/proc/meminfo");
        var bytes = (Number(memory, "MemAvailable") + Number(memory, "SwapFree")) << 10;
        return new HostFact { Type = "memory", Amounts = { [Traits.Memory] = bytes } };
    }

    public HostFact Of(ServiceProcesses service)
    {
        var processes = service.All.Where(one => one.Name is not ("su" or "runuser" or "sudo" or "sleep"))
            .Select(one => $"/proc/{one.Key.Id}").Select(at => (At: at, Status: Files.OfKernel($"{at}/status")))
            .Where(one => one.Status.Length > 0).ToList();
        if (processes.Count == 0)
        {
            return new HostFact();
        }

        _fact.Created = TimeOf(service.Began);
        _fact.Modified = TimeOf(service.All[0].Key.Start + 1);
        // A server that starts as root opens its files and ports before it changes its user.
        var starter = service.User is "root" ? "" : service.User ?? UserOf(processes[0].Status);
        _fact.Traits[Traits.User] = starter;
        foreach (var (at, status) in processes)
        {
            AddAmounts(at, status);
            AddProgram(at, starter, UserOf(status));
            AddOpenFiles(at, starter);
        }

        foreach (var (_, status) in processes.DistinctBy(one => UserOf(one.Status)))
        {
            var user = UserOf(status);
            if (user.Length > 0 && !uint.TryParse(user, out _))
            {
                _fact.AddNeed(Evidence.Used, Kind.User, user);
                _fact.AddNeed(Evidence.Named, Kind.Group, Accounts.GroupName($"{Number(status, "Gid")}"));
            }
        }

        _fact.AddPath(Evidence.Named, Use.Output, "/tmp", starter);
        AddSockets(starter);
        return _fact;
    }

    private Timestamp TimeOf(long ticks) =>
        time.GetUtcNow().AddSeconds((double)(ticks - HostProcess.Now) / HostProcess.TicksPerSecond).ToTimestamp();

    /// <summary>The users that systemd makes for one start have no name on another host.</summary>
    private string UserOf(string status) => Number(status, "Uid") switch
    {
        0 => "",
        (>= 61184 and <= 65519) and var transient => $"{transient}",
        var id => accounts.Find($"{id}")!.Name,
    };

    /// <summary>They are named after the settings of systemd that limit them.</summary>
    private void AddAmounts(string at, string status)
    {
        var amounts = _fact.Amounts;
        amounts["TasksMax"] = amounts.GetValueOrDefault("TasksMax") + Number(status, "Threads");
        Raise(Traits.Memory, Number(status, "RssAnon") << 10);
        Raise("LimitAS", Number(status, "VmSize") << 10);
        Raise("LimitNOFILE", (ulong)Files.Entries($"{at}/fd").Count);

        void Raise(string name, ulong value) => amounts[name] = Math.Max(amounts.GetValueOrDefault(name), value);
    }

    private void AddProgram(string at, string starter, string user)
    {
        // The program of a container is not the host's file of that name.
        if (Files.LinkTarget($"{at}/exe") is not { } link || !_open.Add(link)
            || (!link.EndsWith(Deleted, StringComparison.Ordinal) && Inode.At($"{at}/exe") != Inode.At(link)))
        {
            return;
        }

        var program = link.Replace(Deleted, "", StringComparison.Ordinal);
        _fact.AddPath(Evidence.Used, Use.Program, program, user);
        foreach (var library in Mapped().Matches(Files.OfKernel($"{at}/maps")).Select(line => line.Groups[1].Value))
        {
            // Programs ask for libz.so.1, whichever libz.so.1.2.13 that leads to.
            var general = MinorVersion().Replace(library, "");
            if (library != program && !PathNames.IsVolatile(library))
            {
                _fact.AddPath(
                    library.Contains("/libnss_", StringComparison.Ordinal) ? Evidence.Unspecified : Evidence.Used,
                    Use.Library, File.Exists(general) ? general : library, starter);
            }
        }

        var folder = Files.LinkTarget($"{at}/cwd") ?? "/";
        var mentions = new Mentions(_fact, starter, Evidence.Used);
        mentions.AddPath(folder);
        var words = Files.OfKernel($"{at}/cmdline").Split(['\0', ' '], StringSplitOptions.RemoveEmptyEntries);
        foreach (var word in words.Skip(1))
        {
            var relative = Path.GetFullPath(word, folder);
            mentions.AddOfLine(File.Exists(relative) ? relative : word);
        }

        var name = Path.GetFileName(program);
        if (!words.Any(word => PathNames.IsConfiguration(word) && File.Exists(word)))
        {
            string[] usual =
            [
                $"/etc/{name}/{name}.conf", $"/etc/{name}/{name}.cfg", $"/etc/{name}/conf/{name}.conf",
                $"/etc/{name}.conf",
            ];
            new Mentions(_fact, starter).AddPath(Array.Find(usual, File.Exists) ?? "");
        }

        if (ConfigurationTests.For(program, words, user) is { } test)
        {
            _fact.AddNeed(Evidence.Used, test);
        }
    }

    private void AddOpenFiles(string at, string user)
    {
        var count = 0;
        foreach (var descriptor in Files.Entries($"{at}/fd"))
        {
            if (Files.LinkTarget(descriptor) is not { } path || !_open.Add(path) || !path.StartsWith('/')
                || PathNames.IsOfKernel(path) || count == FilesMax || Inode.At(path) is not { } inode)
            {
                continue;
            }

            count++;
            // The flags are in octal, so their last digit has the access mode.
            var flags = Number(Files.OfKernel($"{at}/fdinfo/{Path.GetFileName(descriptor)}"), "flags") % 10;
            var isWritten = (flags & AccessModeBits) != 0;
            if (inode.IsDevice)
            {
                _fact.AddPath(Evidence.Used, isWritten ? Use.Output : Use.Data, path, user);
            }
            else if (isWritten)
            {
                new Mentions(_fact, user).AddOutput(path, Evidence.Used);
            }
            else
            {
                new Mentions(_fact, user).AddPath(path);
            }
        }
    }

    private void AddSockets(string user)
    {
        var own = network.Sockets.FindAll(socket => _open.Contains(socket.Link));
        var ports = own.Where(socket => socket.Remote is null).Select(socket => socket.Local)
            .Where(port => port.Protocol != "udp" || port.Port < FirstEphemeralPort).ToList();
        foreach (var port in ports)
        {
            _fact.AddNeed(Evidence.Used, Kind.Port, port.ToString(), user);
            if (port.IsUnix)
            {
                new Mentions(_fact, user).AddOutput(port.Path, Evidence.Used);
            }
        }

        var peers = own.Where(socket => !ports.Exists(socket.Local.Overlaps)).Select(socket => socket.Remote);
        foreach (var peer in peers.Where(peer => peer?.Port < FirstEphemeralPort).Distinct().Take(PeersMax))
        {
            _fact.AddNeed(Evidence.Named, Kind.Peer, $"{peer}");
        }
    }

    /// <summary>The first number of a line such as "VmSize: 10 kB".</summary>
    private static ulong Number(string table, string name) => ulong.TryParse(
        table.Split('\n').FirstOrDefault(line => line.StartsWith($"{name}:", StringComparison.Ordinal))
            ?.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries)[1], out var number) ? number : 0;

    [GeneratedRegex(@"^\S+ r-xp [^/\n]*(/.*?)(?: \(deleted\))?$", RegexOptions.Multiline)]
    private static partial Regex Mapped();

    [GeneratedRegex(@"(?<=\.so\.\d+)(\.\d+)+$")]
    private static partial Regex MinorVersion();
}
