using System.Text.RegularExpressions;
using Microkernel.Drill.Hosts.Network;
using Microkernel.Driver;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts.Paths;

/// <summary>Looks at a path as a service would use it.</summary>
/// <param name="question">The path and its use.</param>
/// <param name="user">Who uses it; null if this host lacks that user, which is reported by itself.</param>
/// <param name="binaries">Checks programs.</param>
/// <param name="network">Knows the host's own addresses.</param>
/// <param name="time">The clock.</param>
internal sealed partial class PathFacts(
    HostQuestion question, Account? user, Binaries binaries, NetworkFacts network, TimeProvider time)
{
    private const int EntriesMax = 50, ScarceBytes = 1 << 20;

    private readonly string _path = question.Name;

    public HostFact Look()
    {
        var isPattern = question.Use == Use.Configuration && _path.Contains('*');
        var fact = Files.Look(isPattern ? PathNames.Parent(_path) : _path);
        if (isPattern)
        {
            fact.Type = "pattern";
            foreach (var entry in Files.Entries(PathNames.Parent(_path), Path.GetFileName(_path)))
            {
                if (!Path.GetFileName(entry).StartsWith('.'))
                {
                    fact.AddPath(Evidence.Named, Use.Configuration, entry, question.User);
                }
            }
        }
        else if (Inode.At(_path) is { } inode && fact.Type != "other")
        {
            var use = question.Use == Use.Unspecified ? Mentions.UseOf(_path, inode) : question.Use;
            AddRights(fact, inode, use);
            if (inode is { IsFile: true, Size: > 0 })
            {
                FileFormats.AddFlaws(fact, _path);
            }

            if (inode.IsDirectory)
            {
                AddDirectory(fact, use);
            }
            else if (inode.IsFile && use == Use.Output)
            {
                AddLock(fact);
            }
            else if (inode.IsFile)
            {
                AddContent(fact, inode, use);
            }
        }

        return fact;
    }

    private void AddRights(HostFact fact, Inode inode, Use use)
    {
        if (user is null)
        {
            return;
        }

        if (Permissions.Denial(PathNames.Parent(_path), user, Permissions.Write) is not null)
        {
            fact.Traits[Traits.Given] = user.Name;
        }

        if (inode.Owner == user.Id && !Served().IsMatch(_path))
        {
            fact.Traits[Traits.Owned] = user.Name;
        }

        if (inode.IsDirectory)
        {
            Require(Permissions.Execute, "entered", Effect.FailsStart);
        }
        else if (use == Use.Program && fact.Executable)
        {
            Require(Permissions.Execute, "executed", Effect.FailsStart);
        }

        if (use == Use.Output)
        {
            Require(Permissions.Write, "written", Effect.FailsStart);
        }
        else if (!inode.IsDirectory)
        {
            Require(Permissions.Read, "read", Effect.FailsStart);
        }

        if (use == Use.Data && (user.Id != 0 || PathNames.IsBelow(_path, "/var/lib")) && !Served().IsMatch(_path))
        {
            Require(Permissions.Write, "written", Effect.Unspecified);
        }

        if (use == Use.Program && user.Id != 0 && !inode.Mode.HasFlag(UnixFileMode.SetUser)
            && !Permissions.HasCapabilities(_path))
        {
            fact.AddFlaw("privileges", "lacks its file capabilities or set-user-ID bit", Effect.Unspecified);
        }

        void Require(int access, string verb, Effect effect)
        {
            if (Permissions.Denial(_path, user, access) is { } reason)
            {
                fact.AddFlaw(verb, $"cannot be {verb} by the user {user.Name} ({reason})", effect);
            }
        }
    }

    private void AddDirectory(HostFact fact, Use use)
    {
        if (use == Use.Output || (use == Use.Data && !Served().IsMatch(_path)))
        {
            if (fact.Defect.Length > 0)
            {
                fact.AddFlaw("space", fact.Defect, use == Use.Output ? Effect.FailsStart : Effect.Unspecified);
            }

            if (new DriveInfo(_path) is { TotalSize: > 0, AvailableFreeSpace: < ScarceBytes })
            {
                fact.AddFlaw("scarce", "has less than 1 MiB of free space", Effect.Unspecified);
            }
        }

        if (use == Use.Output || PathNames.IsCommon(_path))
        {
            return;
        }

        var entries = Files.Entries(_path).FindAll(entry => !PathNames.IsLeftOver(entry));
        foreach (var entry in entries.Take(EntriesMax))
        {
            var isOutput = PathNames.IsOutput(entry);
            fact.AddPath(
                isOutput ? Evidence.Unspecified : Evidence.Named,
                isOutput ? Use.Output
                    : PathNames.IsScript(entry) ? Use.Library
                    : PathNames.IsConfiguration(entry) ? Use.Configuration
                    : Use.Data,
                entry, question.User);
        }

        if (entries.Count > EntriesMax)
        {
            fact.NotChecked.Add($"more than {EntriesMax} entries of {_path}");
        }
    }

    /// <summary>A PID file whose process is gone is harmless, as every crash leaves one.</summary>
    private void AddLock(HostFact fact)
    {
        if (Path.GetExtension(_path) is ".pid" or ".lock" or ".lck"
            && int.TryParse(Files.Text(_path).Split('\n')[0], out var id) && HostProcess.Find(id) is { } named)
        {
            fact.Traits[Traits.Holder] = named.Name;
        }
        else
        {
            // proc_locks(5): the process follows the type of the lock.
            var holder = WriteLock().Matches(Files.OfKernel("/proc/locks")).Select(held => held.Groups[1].Value)
                .Distinct()
                .FirstOrDefault(process => Files.Entries($"/proc/{process}/fd")
                    .Where(open => Files.LinkTarget(open) == Files.Resolve(_path))
                    .Any(open => WriteLock().IsMatch(
                        Files.OfKernel($"/proc/{process}/fdinfo/{Path.GetFileName(open)}"))));
            fact.Traits[Traits.Holder] = holder is null ? "" : Files.OfKernel($"/proc/{holder}/comm");
        }
    }

    private void AddContent(HostFact fact, Inode inode, Use use)
    {
        if (inode.Size > 0 && use is Use.Program or Use.Library && binaries.Look(fact, _path, inode))
        {
            if (use == Use.Program && user is not null && (inode.Owner == 0 || user.Id != 0))
            {
                Binaries.AddLoaderFlaws(fact, _path, user);
            }

            return;
        }

        var text = Files.Text(_path);
        var isSettings = question.Use != Use.Data;
        var lines = isSettings ? SettingsText.Lines(text, _path) : [];
        if (inode.Size == 0 || (isSettings && text.Length > 0 && lines.Count == 0))
        {
            var isCode = use is Use.Program or Use.Library;
            fact.AddFlaw(Traits.Empty, "is empty", isCode ? Effect.FailsStart : Effect.Unspecified);
        }

        if (!isSettings)
        {
            return;
        }

        if (Certificates.Look(fact, text, time.GetUtcNow()) is { } names)
        {
            lines = [names];
        }
        else if (use == Use.Program || question.Kind == Kind.Script)
        {
            fact.Programs.Add(question.Kind == Kind.Script ? AssignedPaths(text) : []);
            new Mentions(fact, question.User).AddOfScript(_path, text, lines);
        }
        else if (use != Use.Library)
        {
            new Mentions(fact, question.User).AddOfSettings(lines, PathNames.Parent(_path));
        }

        if (PathNames.IsBelow(_path, AgentTools.Agents))
        {
            var tools = AgentTools.Of(text, tool => ToolEnvironment.Find(tool) is not null);
            fact.Traits[Traits.Tools] = string.Join(',', tools);
        }

        var statements = SettingsText.Statements(lines, new HashSet<string>()).ToLookup(SettingsText.IsTuning);
        fact.Traits[Traits.Tuning] = Traits.Digest(statements[true]);
        fact.Traits[Traits.Settings] = Traits.Digest(statements[false]);
        fact.Traits[Traits.Essence] = Traits.Digest(SettingsText.Statements(statements[false], network.Identity));
        fact.Traits[Traits.OwnAddresses] = string.Join(' ', SettingsText.Names(lines).Intersect(network.OwnAddresses));
    }

    /// <summary>An init script names its programs as in <c>DAEMON=/usr/sbin/nginx</c>.</summary>
    private static IEnumerable<string> AssignedPaths(string script) =>
        Assignment().Matches(script).Select(match => match.Groups[1].Value).Distinct();

    [GeneratedRegex("""^[ \t]*\w+=["']?(/[\w/.+-]+)["']?[ \t]*$""", RegexOptions.Multiline)]
    private static partial Regex Assignment();

    [GeneratedRegex(@" WRITE (\d+) ")]
    private static partial Regex WriteLock();

    /// <summary>Paths that services only read, regardless of their owner.</summary>
    [GeneratedRegex(@"^/(usr|etc)/|/(www|html|htdocs|static|public)$|\.(html?|css|js|png|jpg|svg)$")]
    private static partial Regex Served();
}
