using System.Diagnostics;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Microkernel.EndToEnd;
using Microkernel.EndToEnd.Tests;

namespace Microkernel.Security.Tests.Cluster;

/// <summary>
/// Cores on loopback addresses, without hosts or drivers, for tests of TLS and of clients that run outside of a lab.
/// </summary>
public sealed class SecureCluster : IAsyncLifetime
{
    private readonly DirectoryInfo _directory = System.IO.Directory.CreateTempSubdirectory("secure");
    private readonly Dictionary<string, string> _variables;
    private readonly InjectedFaults _faults = new();
    private readonly HarmLog _harms;

    public SecureCluster()
    {
        _variables = new() { ["XDG_CONFIG_HOME"] = _directory.FullName, ["NO_COLOR"] = "1" };
        _harms = new HarmLog(Nodes.Select(node => node.Directory), _faults);
        TestLab.Watch(_harms);
    }

    public string Directory => _directory.FullName;

    public List<SecureNode> Nodes { get; } = [];

    /// <summary>Gives further flags of a core, by its node's name.</summary>
    public Func<string, string[]> SettingsOf { get; init; } = _ => [];

    /// <summary>Further environment variables of all cores.</summary>
    public Dictionary<string, string> CoreVariables { get; } = [];

    public SecureNode First => Nodes[0];

    /// <summary>The token that the second node joined with.</summary>
    public string UsedToken { get; private set; } = "";

    /// <summary>Makes a cluster of one node.</summary>
    public async Task FoundAsync()
    {
        var first = Add("n1");
        (await MkctlAsync(["init", "Main_Office", .. first.Options])).Succeeded();
        first.Start();
        await Eventually.TrueAsync(async () => (await StatusAsync(first))
            .Contains("Quorum   yes", StringComparison.Ordinal), "a quorum of one");
        // The authority goes into the store when the core has started.
        await Eventually.TrueAsync(async () => (await AsAdminAsync("cert", "list")).Output.Contains(
            "issues", StringComparison.Ordinal), "an authority");
    }

    public async ValueTask InitializeAsync()
    {
        await FoundAsync();
        UsedToken = await JoinAsync("n2");
        await JoinAsync("n3", "--witness");
        await Eventually.TrueAsync(
            async () => (await StatusAsync(First))
                .Contains("yes (2 of 3 votes needed), 3 of 3 nodes online", StringComparison.Ordinal),
            "three votes");
    }

    public ValueTask DisposeAsync()
    {
        TestLab.Finish(_harms);
        Nodes.ForEach(node => node.Dispose());
        _directory.Delete(recursive: true);
        return ValueTask.CompletedTask;
    }

    /// <summary>Makes a token and joins with it.</summary>
    public async Task<string> JoinAsync(string name, params string[] options)
    {
        var token = (await AsAdminAsync("token", "create", "-o", "name")).Succeeded().Output.Trim();
        var node = Add(name);
        (await MkctlAsync(["join", token, .. node.Options, .. options])).Succeeded();
        node.Start();
        return token;
    }

    public SecureNode Add(string name)
    {
        var directory = _directory.CreateSubdirectory($"host{Nodes.Count + 1}").FullName;
        var node = new SecureNode(
            name, $"127.0.9.{Nodes.Count + 1}", TestPorts.Reserve(), directory)
        { Settings = SettingsOf(name), Variables = CoreVariables };
        Nodes.Add(node);
        // Tests kill these cores freely, and there is no device that could fence one.
        _faults.NotePowerCut(name);
        return node;
    }

    public Task<ProgramRun> MkctlAsync(params string[] arguments) =>
        MkctlAsync(new Dictionary<string, string>(), arguments);

    /// <summary>Runs mkctl with further environment variables.</summary>
    public Task<ProgramRun> MkctlAsync(IReadOnlyDictionary<string, string> variables, params string[] arguments) =>
        Programs.RunAsync("mkctl", new Dictionary<string, string>(_variables.Concat(variables)), arguments);

    /// <summary>Runs mkctl over TLS with the administrator's certificate, by the context that init wrote.</summary>
    public Task<ProgramRun> AsAdminAsync(params string[] arguments) =>
        MkctlAsync([.. arguments, "--context", "Main_Office"]);

    /// <summary>Starts mkctl likewise, and lets it continue; what it says goes to a file.</summary>
    public Process StartAsAdmin(string log, params string[] arguments) =>
        Programs.Start("mkctl", log, _variables, [.. arguments, "--context", "Main_Office"]);

    /// <summary>Runs mkctl over TLS with a certificate that <c>mkctl cert issue</c> left in a directory.</summary>
    public Task<ProgramRun> AsAsync(string name, SecureNode node, params string[] arguments)
    {
        var files = Path.Combine(Directory, name, name);
        return MkctlAsync([
            .. arguments, "--server", node.Address, "--ca", First.Pki.Authorities, "--cert", files + ".crt",
            "--key", files + ".key",
        ]);
    }

    /// <summary>Loads a certificate that <see cref="IssueAsync"/> made, with its key.</summary>
    public X509Certificate2 CertificateOf(string name)
    {
        var files = Path.Combine(Directory, name, name);
        return X509Certificate2.CreateFromPemFile(files + ".crt", files + ".key");
    }

    public async Task IssueAsync(string name, string role) => (await AsAdminAsync(
        "cert", "issue", name, "--role", role, "--output-dir", Path.Combine(Directory, name))).Succeeded();

    public Task<ProgramRun> EtcdctlAsync(string certificate, string key, params string[] arguments) =>
        Programs.RunAsync(
            "etcdctl", new Dictionary<string, string> { ["ETCDCTL_API"] = "3" },
            [
                "--endpoints", First.Address, "--cacert", First.Pki.Authorities, "--cert", certificate, "--key", key,
                .. arguments,
            ]);

    public Task<ProgramRun> RunPythonAsync(string script, params string[] arguments) =>
        Programs.RunAsync("/usr/bin/python3", _variables, ["-c", script, .. arguments]);

    public async Task<string> StatusAsync(SecureNode node) =>
        (await MkctlAsync("status", "--server", "unix:" + node.Socket)).Output;
}
