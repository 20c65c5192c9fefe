using System.Text.RegularExpressions;
using Microkernel.Drill.Hosts.Network;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts.Paths;

/// <summary>
/// Finds the paths, hosts and programs that a text names. It reports only paths that exist on this host, so a password
/// that looks like a path stays here.
/// </summary>
/// <param name="fact">Gets them as needs.</param>
/// <param name="user">Who would use them.</param>
/// <param name="ofPaths">How certain it is that the paths are used.</param>
internal sealed partial class Mentions(HostFact fact, string user, Evidence ofPaths = Evidence.Named)
{
    private readonly Lazy<ILookup<string, string>> _hosts = new(HostNames.Listed);

    public void AddOfSettings(IEnumerable<string> lines, string folder)
    {
        foreach (var line in lines)
        {
            if (Include().Match(line) is { Success: true } include)
            {
                var name = include.Groups[1].Value;
                var found = ((string[])[folder, PathNames.Parent(folder)]).Select(root => Path.GetFullPath(name, root))
                    .FirstOrDefault(path => Path.Exists(path.Contains('*') ? PathNames.Parent(path) : path));
                fact.AddPath(Evidence.Named, Use.Configuration, found ?? "", user);
            }
            else
            {
                AddOfLine(line);
            }
        }
    }

    public void AddOfLine(string line)
    {
        foreach (Match path in AbsolutePath().Matches(line))
        {
            AddPath(Path.GetFullPath(path.Value).TrimEnd('/'), WrittenSetting().IsMatch(line[..path.Index]));
        }

        if (Listening().IsMatch(line))
        {
            return;
        }

        foreach (Match peer in AddressAndPort().Matches(line))
        {
            var address = peer.Groups["name"].Success
                ? _hosts.Value[peer.Groups["name"].Value].FirstOrDefault()
                : peer.Groups["address"].Value;
            if (SocketName.Parse($"tcp {address}:{peer.Groups["port"]}") is { IsWildcard: false } socket)
            {
                fact.AddNeed(Evidence.Named, Kind.Peer, socket.ToString());
            }
        }

        var names = HostName().Matches(line).Select(name => name.Value).Where(_hosts.Value.Contains)
            .Concat(Upstream().Matches(line).Select(name => name.Groups[1].Value));
        foreach (var name in names.Where(name => name.Split('.')[0] != Environment.MachineName))
        {
            fact.AddNeed(Evidence.Named, Kind.HostName, name);
        }
    }

    public void AddPath(string path, bool isWritten = false)
    {
        if (path.Length == 0 || PathNames.IsOfKernel(path) || PathNames.IsCommon(path))
        {
            return;
        }

        var inode = Inode.At(path);
        if (inode is { IsSocket: true })
        {
            fact.AddNeed(Evidence.Named, Kind.Peer, $"unix {path}");
        }

        if (inode is not { IsDevice: true } && (isWritten || PathNames.IsOutput(path) || inode is { IsSocket: true }))
        {
            AddOutput(path, ofPaths);
        }
        else if (inode is { } found)
        {
            fact.AddPath(ofPaths, UseOf(path, found), path, user);
        }
    }

    /// <summary>A service creates the files that it writes, but seldom their directory.</summary>
    public void AddOutput(string path, Evidence evidence)
    {
        var folder = Directory.Exists(path) ? path : PathNames.Parent(path);
        if (folder != "/" && Directory.Exists(folder))
        {
            fact.AddPath(evidence, Use.Output, folder, user);
            if (File.Exists(path) || (path != folder && PathNames.IsOutput(path)))
            {
                fact.AddPath(evidence, Use.Output, path, user);
            }
        }
    }

    public void AddOfScript(string path, string text, IReadOnlyList<string> lines)
    {
        if (fact.Executable && Header().Match(text) is { Success: true } header)
        {
            var interpreter = header.Groups[1].Value;
            var found = interpreter.StartsWith('/') ? interpreter : ToolEnvironment.Find(interpreter);
            fact.AddPath(Evidence.Used, Use.Program, found ?? "", user);
            if (header.Groups[2].Success)
            {
                fact.AddFlaw("line ends", "has Windows line ends, so its interpreter is not found");
            }
            else if (!File.Exists(found))
            {
                fact.AddFlaw("interpreter", $"needs the interpreter {interpreter}, which is missing");
            }
        }

        var isPython = SettingsText.IsPython(text) || Path.GetExtension(path) == ".py";
        var optional = lines.SelectMany(line => Probed().Matches(line)).Select(name => name.Groups[1].Value).ToList();
        foreach (var line in lines.Where(line => !line.StartsWith('#')))
        {
            AddOfLine(line);
            var names = (isPython ? Import() : Command()).Matches(line)
                .SelectMany(match => match.Groups["name"].Captures).Select(name => name.Value).Except(optional);
            foreach (var name in names)
            {
                if (isPython)
                {
                    AddImport(name, path);
                }
                else
                {
                    fact.AddPath(Evidence.Named, Use.Library, ToolEnvironment.Find(name) ?? "", user);
                }
            }
        }
    }

    public static Use UseOf(string path, Inode inode) =>
        !inode.IsFile ? (inode.IsDirectory && PathNames.IsConfiguration(path) ? Use.Configuration : Use.Data)
        : Path.GetExtension(path) is ".so" or ".jar" ? Use.Library
        : PathNames.IsScript(path) ? Use.Program
        : inode.Mode.HasFlag(UnixFileMode.UserExecute) && Path.GetExtension(path) is "" or ".bin" ? Use.Program
        : PathNames.IsConfiguration(path) ? Use.Configuration
        : Use.Data;

    /// <summary>An import that is not indented must succeed, but each host may have the module elsewhere.</summary>
    private void AddImport(string name, string script)
    {
        var code = $"{Traits.Module} {name}";
        if (PythonModule(name, script) is { } module)
        {
            fact.Traits[code] = module;
            fact.AddPath(Evidence.Unspecified, Use.Library, module, user);
        }
        else
        {
            fact.AddFlaw(code, $"imports the module {name}, which is missing");
        }
    }

    /// <summary>Python closes a module after reading it, so the process does not show it.</summary>
    private static string? PythonModule(string name, string script) => (
        from folder in Files.Entries("/usr/local/lib", "python3*").Concat(Files.Entries("/usr/lib", "python3*"))
            .SelectMany(root => (string[])[root, $"{root}/dist-packages", $"{root}/site-packages"])
            .Prepend(PathNames.Parent(script))
        from file in (string[])[".py", "/__init__.py"]
        select $"{folder}/{name.Replace('.', '/')}{file}").FirstOrDefault(File.Exists);

    [GeneratedRegex("""(?<=^|[\s"'=:,(>\[]|=-)(?<!location (?:\S+ )?)/(?>[\w.][\w/.+@-]*)(?![$*{%])""")]
    private static partial Regex AbsolutePath();

    [GeneratedRegex("""^\s*[!.#]?include\w*[ =]+["']?([\w/.*+@-]+)["' ;]*$""", RegexOptions.IgnoreCase, "")]
    private static partial Regex Include();

    [GeneratedRegex("""((?<!cata|b)log|pid|(?<!b)lock|temp|tmp|cache)[_-]?(file|path|dir)?[ ="':]+$| >>? ?$""",
        RegexOptions.IgnoreCase, "")]
    private static partial Regex WrittenSetting();

    [GeneratedRegex(@"^\s*(listen|bind|server_?name)|passw|secret|token", RegexOptions.IgnoreCase, "")]
    private static partial Regex Listening();

    [GeneratedRegex(@"(?<![\w.-])((?<address>\d+(\.\d+){3})|(?<name>[a-z][\w.-]*)):(?<port>\d+)\b")]
    private static partial Regex AddressAndPort();

    [GeneratedRegex("""(?<=//|[\s"'=@])[A-Za-z][\w.-]*""")]
    private static partial Regex HostName();

    [GeneratedRegex(
        """(?:(?:_pass|url)[ ="':]+\w+://|(?:host|^server(?: \S+)?)[ ="':]+)([a-z][\w-]*(?:\.[\w-]+)+)(?=:\d+(?:[/ "']|$)|[/ "']|$)""",
        RegexOptions.IgnoreCase, "")]
    private static partial Regex Upstream();

    [GeneratedRegex(@"\A#! *(?:/usr/bin/env +(?:-\S+ +)*)?(\S+)[^\r\n]*(\r)?")]
    private static partial Regex Header();

    [GeneratedRegex(@"^(?:from (?<name>\w[\w.]*) import|import (?:(?<name>[\w.]+)(?: as \w+)?(?:, ?)?)+)")]
    private static partial Regex Import();

    [GeneratedRegex(@"(?:^|[|;&] |\$\()(?:exec )?(?<name>[a-z][\w.-]+)(?= |$|\))")]
    private static partial Regex Command();

    [GeneratedRegex(@"\b(?:command -v|which|type) ([\w.-]+)")]
    private static partial Regex Probed();
}
