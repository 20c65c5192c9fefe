using System.Collections.Concurrent;
using System.Globalization;
using System.Text.RegularExpressions;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts;

/// <summary>A user of this host; the first of its groups is the primary one.</summary>
internal sealed record Account(string Name, uint Id, IReadOnlyList<uint> Groups)
{
    public static readonly Account Root = new("root", 0, [0]);

    /// <summary>Runs a program as this user, so that a service's files never get more rights than it has.</summary>
    public ToolResult Run(params IReadOnlyList<string> line) => HostInspector.Run(
        "setpriv", "util-linux",
        Id == 0 || !Environment.IsPrivilegedProcess
            ? ["--", .. line]
            : [$"--reuid={Id}", $"--regid={Groups[0]}", $"--groups={string.Join(',', Groups)}", "--", .. line]);
}

/// <summary>Looks up users and groups with id(1) and getent(1), so that those of LDAP count.</summary>
internal sealed partial class Accounts
{
    private readonly ConcurrentDictionary<string, Account?> _known = new();

    /// <summary>Finds a user by name or number; null for an unknown name.</summary>
    public Account? Find(string user) => user is "" or "0" or "root" ? Account.Root : _known.GetOrAdd(user, Read);

    public static HostFact LookAtUser(string user, DateTimeOffset now)
    {
        if (Entry("passwd", user) is not [var name, _, var id, _, _, _, var shell])
        {
            return new HostFact();
        }

        var fact = new HostFact { Type = "user", Traits = { [Traits.Id] = id } };
        if (shell.Length > 0 && (Path.GetFileName(shell) is "nologin" or "false" || !File.Exists(shell)))
        {
            fact.AddFlaw("shell", $"has the shell {shell}, with which su runs nothing", Effect.Unspecified);
        }

        if (Entry("shadow", name) is [.., var expiry, _] && int.TryParse(expiry, out var day)
            && day >= 0 && day <= (now - DateTimeOffset.UnixEpoch).Days)
        {
            fact.AddFlaw("expired", "has an expired account", Effect.Unspecified);
        }

        return fact;
    }

    public static HostFact LookAtGroup(string group) => Entry("group", group) is [_, _, var id, _]
        ? new HostFact { Type = "group", Traits = { [Traits.Id] = id } }
        : new HostFact();

    public static string GroupName(string id) => Entry("group", id)[0];

    private static string[] Entry(string database, string key) =>
        HostInspector.Run("getent", "libc-bin", database, "--", key).StandardOutput.TrimEnd('\n').Split(':');

    private static Account? Read(string user)
    {
        var ids = Ids().Matches(HostInspector.Run("id", "coreutils", "--", user).StandardOutput);
        var numbers = ids.Select(id => uint.Parse(id.Groups[1].Value, CultureInfo.InvariantCulture)).ToList();
        return numbers.Count > 1 ? new Account(ids[0].Groups[2].Value, numbers[0], numbers[1..])
            : uint.TryParse(user, out var number) ? new Account(user, number, [number])
            : null;
    }

    [GeneratedRegex(@"[=,](\d+)(?:\(([^)]*)\))?")]
    private static partial Regex Ids();
}
