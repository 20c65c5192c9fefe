using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using Microkernel.Security.Tests.Cluster;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.SignIn;

/// <summary>
/// Four cores on loopback, so that two are a minority. The first two have the sidecar; the first trusts 127.0.0.1 as a
/// proxy.
/// </summary>
public sealed class SignInCluster : IAsyncLifetime
{
    public const string ClientSecret = "secret-of-the-console";

    private readonly List<Process> _programs = [];

    public SecureCluster Cluster { get; } = new()
    {
        SettingsOf = node =>
        [
            "--console-dir", Path.Combine(Repository.Root, "artifacts", "console"),
            .. node == "n1" ? (string[])["--trusted-proxies", "127.0.0.1"] : [],
        ],
    };

    public List<SecureNode> Nodes => Cluster.Nodes;

    /// <summary>Where the sidecars expect an OpenID provider.</summary>
    public int ProviderPort { get; } = TestPorts.Reserve();

    public string SidecarLog => Path.Combine(Cluster.Directory, "signin.log");

    public async ValueTask InitializeAsync()
    {
        await Cluster.FoundAsync();
        foreach (var name in (string[])["n2", "n3", "n4"])
        {
            await Cluster.JoinAsync(name);
        }

        HostAccounts.Write(Cluster.Directory);
        var secret = Path.Combine(Cluster.Directory, "client-secret");
        await File.WriteAllTextAsync(secret, ClientSecret + "\n");
        foreach (var node in Nodes.Take(2))
        {
            _programs.Add(Programs.Start("/usr/bin/unshare", SidecarLog, HostAccounts.Around(
                Cluster.Directory, TestedProgram.PathOf("microkernel-signin"), "--driver-dir",
                Path.Combine(node.Directory, "drivers"),
                "--oidc-issuer", $"http://127.0.0.1:{ProviderPort}/o", "--oidc-client-id", "console",
                "--oidc-secret-file", secret,
                "--oidc-label", "Example Company", "--oidc-group", "operator=on call")));
            await AwaitSidecarAsync(node);
        }
        await AwaitAllAsync();
    }

    public ValueTask DisposeAsync()
    {
        foreach (var program in _programs)
        {
            program.Kill(entireProcessTree: true);
            program.WaitForExit();
            program.Dispose();
        }
        return Cluster.DisposeAsync();
    }

    public async Task AwaitAllAsync()
    {
        // A node that has only just been restarted counts as online until its timeout passes.
        await Task.WhenAll(Nodes.Select(node => AwaitPortAsync(node.Address, node.Log)));
        await Eventually.TrueAsync(
            async () => (await Cluster.StatusAsync(Nodes[0]))
                .Contains("yes (3 of 4 votes needed), 4 of 4 nodes online", StringComparison.Ordinal),
            "four votes");
    }

    public async Task AwaitSidecarAsync(SecureNode node)
    {
        await AwaitPortAsync(node.Address, node.Log);
        using var caller = Caller(node.Address);
        await Eventually.TrueAsync(
            async () => GetSignInMethodsResponse.Parser.ParseFrom(
                await caller.CallAsync("SignInService/GetSignInMethods", new GetSignInMethodsRequest())).Password,
            () => $"the sidecar of {node.Name}: {File.ReadAllText(SidecarLog)}");
    }

    /// <summary>Starts nginx or HAProxy before a node, configured as the manual says; returns its address.</summary>
    public async Task<string> StartProxyAsync(string proxy, SecureNode node)
    {
        var address = $"127.0.0.1:{TestPorts.Reserve()}";
        var folder = Directory.CreateDirectory(Path.Combine(Cluster.Directory, proxy + address.Split(':')[1])).FullName;
        var manual = await File.ReadAllTextAsync(
            Path.Combine(Repository.Root, "docs", "operator-guide", "access.md"));
        var text = Regex.Match(manual, $"```{proxy}\n(.*?)```", RegexOptions.Singleline).Groups[1].Value
            .Replace("listen 443", $"listen {address}", StringComparison.Ordinal)
            .Replace("bind :443", $"bind {address}", StringComparison.Ordinal)
            .Replace("vapp1:7400", node.Address, StringComparison.Ordinal)
            .Replace("vapp2:7400", Nodes[3].Address, StringComparison.Ordinal)
            .Replace("/etc/ssl/private/ha.pem", node.Pki.Node, StringComparison.Ordinal)
            .Replace("/etc/ssl/microkernel-ca.crt", node.Pki.Authorities, StringComparison.Ordinal);
        var (file, log) = (Path.Combine(folder, "configuration"), Path.Combine(folder, "log"));
        var folders = string.Concat(((string[])["client_body", "proxy", "fastcgi", "uwsgi", "scgi"])
            .Select(use => $"{use}_temp_path {folder}/{use};"));
        await File.WriteAllTextAsync(file, proxy == "nginx"
            ? $"daemon off; master_process off; pid {folder}/pid; events {{}} http {{ access_log off; {folders}\n{text}}}"
            : text);
        _programs.Add(Programs.Start(
            $"/usr/sbin/{proxy}", log, proxy == "nginx" ? ["-e", "stderr", "-c", file] : ["-db", "-f", file]));
        await AwaitPortAsync(address, log);
        return address;
    }

    /// <summary>
    /// Starts Debian's Django OAuth Toolkit as the provider, which sends browsers back to these consoles.
    /// </summary>
    public async Task StartProviderAsync(params string[] consoles)
    {
        var log = Path.Combine(Cluster.Directory, "provider.log");
        _programs.Add(Programs.Start(
            "/usr/bin/python3", log,
            [
                "-B", Path.Combine(Repository.Root, "tests", "EndToEnd.Tests", "SignIn", "provider.py"),
                Cluster.Directory, $"{ProviderPort}", ClientSecret, .. consoles,
            ]));
        await AwaitPortAsync($"127.0.0.1:{ProviderPort}", log);
    }

    internal WebCaller Caller(string server) => new(server, Nodes[0].Pki.Authorities);

    private static Task AwaitPortAsync(string address, string log) => Eventually.TrueAsync(
        async () =>
        {
            using var client = new TcpClient();
            try
            {
                await client.ConnectAsync(IPEndPoint.Parse(address));
                return true;
            }
            catch (SocketException)
            {
                return false;
            }
        },
        () => $"{address} listens: {File.ReadAllText(log)}");
}
