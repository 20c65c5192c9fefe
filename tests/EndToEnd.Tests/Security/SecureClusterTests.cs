using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Microkernel.Security.Bootstrap;
using Microkernel.Security.Identities;

namespace Microkernel.Security.Tests.Cluster;

/// <summary>What an operator does with certificates, roles and secrets, on three real cores over TLS.</summary>
public sealed class SecureClusterTests(SecureCluster cluster) : IClassFixture<SecureCluster>
{
    private const string Planted = "Planted-Secret-4711-xyzzy";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Join_TokenUsedBefore_IsRefused()
    {
        // It was good: the second node is there by it.
        Assert.Contains("n2", await cluster.StatusAsync(cluster.First), StringComparison.Ordinal);

        await IsRefusedAsync(cluster.UsedToken, "late");
    }

    [Fact]
    public async Task Join_TokenDeleted_IsRefused()
    {
        var before = await TokensAsync();
        var token = (await cluster.AsAdminAsync("token", "create", "-o", "name")).Succeeded().Output.Trim();
        var id = Assert.Single((await TokensAsync()).Except(before));
        (await cluster.AsAdminAsync("token", "delete", id)).Succeeded();

        await IsRefusedAsync(token, "later");
    }

    [Fact]
    public async Task Etcdctl_AdminsCertificate_Works_AndWithoutOneDoesNot()
    {
        var pki = cluster.First.Pki;
        (await cluster.EtcdctlAsync(pki.AdminCertificate, pki.AdminKey, "put", "/site/a", "1")).Succeeded();
        var members = (await cluster.EtcdctlAsync(pki.AdminCertificate, pki.AdminKey, "member", "list"))
            .Succeeded().Output;
        Assert.Contains("https://", members, StringComparison.Ordinal);
        await cluster.IssueAsync("vera", "viewer");
        var files = Path.Combine(cluster.Directory, "vera", "vera");
        var refused = await cluster.EtcdctlAsync(
            files + ".crt", files + ".key", "get", "/site/a", "--command-timeout", "3s");
        Assert.NotEqual(0, refused.ExitCode);
        Assert.Contains("vera is viewer", refused.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task HealthAndReflection_AskedFromAnotherLanguage_Answer()
    {
        // Without generated code: the messages are an empty one, a list_services, and a file_containing_symbol.
        const string Ask = """
            import grpc, sys
            channel = grpc.insecure_channel("unix:" + sys.argv[1])
            print(channel.unary_unary("/grpc.health.v1.Health/Check")(b"").hex())
            ask = channel.stream_stream("/grpc.reflection.v1.ServerReflection/ServerReflectionInfo")
            print(next(ask(iter([bytes.fromhex("3a00")]))))
            print(next(ask(iter([bytes.fromhex("2215") + b"google.rpc.BadRequest"]))))
            """;
        var run = await cluster.RunPythonAsync(Ask, cluster.First.Socket);
        const string Serving = "0801";
        Assert.StartsWith(Serving, run.Succeeded().Output, StringComparison.Ordinal);
        Assert.Contains("FieldViolation", run.Output, StringComparison.Ordinal);
        Assert.Contains("microkernel.v1.ClusterService", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Group_MemberKilledAndStartedAgain_GoesOnWithTheOthers()
    {
        var sample = Path.Combine(Repository.Root, "samples", "drivers", "python");
        var generated = Path.Combine(cluster.Directory, "generated");
        (await Programs.RunAsync(Path.Combine(sample, "generate.sh"), new Dictionary<string, string>(), generated))
            .Succeeded();
        var logs = cluster.Nodes.Take(2)
            .Select(node => Path.Combine(cluster.Directory, $"{node.Name}-group")).ToArray();
        Process Join(int node) => Programs.Start(
            "/usr/bin/python3", logs[node], new Dictionary<string, string> { ["MICROKERNEL_GENERATED"] = generated },
            Path.Combine(sample, "group_member.py"), "locks", "--core-socket", cluster.Nodes[node].Socket);
        Task GoesOnAsync(int node, int times) => Eventually.TrueAsync(
            async () => File.Exists(logs[node]) && (await File.ReadAllLinesAsync(logs[node], Cancellation))
                .Count(line => line == "continues with n1, n2") == times,
            $"n{node + 1} to go on with both, {times} times so far");

        using var first = Join(0);
        using var second = Join(1);
        await GoesOnAsync(0, times: 1);
        await GoesOnAsync(1, times: 1);
        first.Kill();
        using var again = Join(0);
        await GoesOnAsync(0, times: 2);

        // The node was a member all the time: the other one saw nothing of it.
        await GoesOnAsync(1, times: 1);
        again.Kill();
        second.Kill();
    }

    [Fact]
    public async Task Viewer_SeesAndChangesNothing()
    {
        await cluster.IssueAsync("willi", "viewer");
        (await cluster.AsAsync("willi", cluster.Nodes[1], "get", "node")).Succeeded();
        var refused = await cluster.AsAsync("willi", cluster.Nodes[1], "standby", "n2");
        Assert.Equal(4, refused.ExitCode);
        Assert.Contains("willi is viewer", refused.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ResourceOperator_ByCertificateAlsoWhenRenewed_DisablesWhatHasItsLabelAndNothingElse()
    {
        var manifests = Path.Combine(cluster.Directory, "teams.yaml");
        await File.WriteAllTextAsync(manifests, """
            { kind: Resource, metadata: { name: till, labels: { team: shop } }, spec: { agent: 'lsb:till', managed: false } }
            ---
            { kind: Resource, metadata: { name: post }, spec: { agent: 'lsb:post', managed: false } }
            """, Cancellation);
        (await cluster.AsAdminAsync("apply", "-f", manifests)).Succeeded();
        (await cluster.AsAdminAsync(
            "cert", "issue", "sam", "--role", "resource-operator", "-l", "team=shop", "--output-dir",
            Path.Combine(cluster.Directory, "sam"))).Succeeded();

        (await cluster.AsAsync("sam", cluster.First, "cert", "renew")).Succeeded();

        (await cluster.AsAsync("sam", cluster.First, "disable", "till", "--force")).Succeeded();
        foreach (var command in (string[])["disable post --force", "restart post", "set till port=1",
            "delete resource till", "standby n2"])
        {
            Assert.Contains("sam is resource-operator", (await cluster.AsAsync(
                "sam", cluster.First, command.Split(' '))).Error, StringComparison.Ordinal);
        }

        (await cluster.AsAdminAsync("delete", "-f", manifests)).Succeeded();
    }

    [Fact]
    public async Task Prune_GroupGetsAnotherName_IsOneChange()
    {
        var manifests = Path.Combine(cluster.Directory, "git.yaml");
        foreach (var group in (string[])["before", "after"])
        {
            await File.WriteAllTextAsync(manifests, $$"""
                { kind: Resource, metadata: { name: member, labels: { source: git } }, spec: { agent: 'lsb:member', managed: false } }
                ---
                { kind: Group, metadata: { name: {{group}}, labels: { source: git } }, spec: { members: [member] } }
                """, Cancellation);
            (await cluster.AsAdminAsync("apply", "-f", manifests, "--prune", "-l", "source=git", "--dry-run"))
                .Succeeded();
            (await cluster.AsAdminAsync("apply", "-f", manifests, "--prune", "-l", "source=git")).Succeeded();
        }

        Assert.Equal("Group/after", (await cluster.AsAdminAsync("get", "groups", "-o", "name")).Output.Trim());
        (await cluster.AsAdminAsync("delete", "-f", manifests)).Succeeded();
    }

    [Fact]
    public async Task ApiToken_InPlaceOfACertificate_HasItsRoleUntilItIsDeleted()
    {
        var token = (await cluster.AsAdminAsync(
            "token", "create", "--role", "viewer", "--name", "grafana", "--lifetime", "1h", "-o", "name")).Succeeded();
        Task<ProgramRun> AsGrafana(params string[] arguments) => cluster.MkctlAsync(
            new Dictionary<string, string> { ["MKCTL_TOKEN"] = token.Output.Trim() },
            [.. arguments, "--server", cluster.Nodes[1].Address, "--ca", cluster.First.Pki.Authorities]);
        (await AsGrafana("get", "node")).Succeeded();
        var refused = await AsGrafana("standby", "n2");
        Assert.Equal(4, refused.ExitCode);
        Assert.Contains("grafana is viewer", refused.Error, StringComparison.Ordinal);
        var id = (await cluster.AsAdminAsync("token", "list", "-o", "json")).Output;
        Assert.DoesNotContain(token.Output.Trim(), id, StringComparison.Ordinal);
        foreach (var listed in (await cluster.AsAdminAsync("token", "list", "-o", "name")).Output.Trim().Split('\n'))
        {
            (await cluster.AsAdminAsync("token", "delete", listed)).Succeeded();
        }

        await Eventually.TrueAsync(
            async () => (await AsGrafana("get", "node")).ExitCode != 0, "a token that was deleted and is refused");
    }

    [Theory]
    [InlineData("1h", true)]
    [InlineData("10s", false)]
    public async Task ApiToken_DeletedOrExpired_EndsItsOpenStream(string lifetime, bool isDeleted)
    {
        // Says when the first status has come, then how the stream ended.
        const string Follow = """
            import grpc, pathlib, sys
            address, authorities, token, opened = sys.argv[1:]
            channel = grpc.secure_channel(
                address, grpc.ssl_channel_credentials(open(authorities, "rb").read()), [("grpc.ssl_target_name_override", "localhost")])
            try:
                for _ in channel.unary_stream("/microkernel.v1.ClusterService/WatchStatus")(
                        b"", timeout=60, metadata=[("authorization", "Bearer " + token)]):
                    pathlib.Path(opened).touch()
            except grpc.RpcError as e:
                print(e.code().name, e.details())
            """;
        var before = await TokensAsync();
        var token = (await cluster.AsAdminAsync(
            "token", "create", "--role", "viewer", "--lifetime", lifetime, "-o", "name")).Succeeded();
        var opened = Path.Combine(cluster.Directory, "opened-" + lifetime);
        var following = cluster.RunPythonAsync(
            Follow, cluster.First.Address, cluster.First.Pki.Authorities, token.Output.Trim(), opened);
        await Eventually.TrueAsync(() => Task.FromResult(File.Exists(opened)), "a stream that is open");

        if (isDeleted)
        {
            (await cluster.AsAdminAsync("token", "delete", Assert.Single((await TokensAsync()).Except(before))))
                .Succeeded();
        }

        Assert.Equal(
            "UNAUTHENTICATED the token has expired or was deleted", (await following).Succeeded().Output.Trim());
    }

    [Fact]
    public async Task Revoke_LiveFollower_EndsOnAnotherNode()
    {
        await cluster.IssueAsync("rosa", "operator");
        var following = cluster.AsAsync("rosa", cluster.Nodes[1], "events", "--follow");
        (await cluster.AsAsync("rosa", cluster.Nodes[1], "get", "node")).Succeeded();
        (await cluster.AsAdminAsync("cert", "revoke", "rosa", "--reason", "test")).Succeeded();
        Assert.NotEqual(0, (await following).ExitCode);
        var refused = await cluster.AsAsync("rosa", cluster.Nodes[1], "get", "node");
        Assert.Equal(4, refused.ExitCode);
        Assert.Contains("your certificate was revoked", refused.Error, StringComparison.Ordinal);
        Assert.Contains("mkctl cert issue", refused.Error, StringComparison.Ordinal);
        await Eventually.TrueAsync(
            async () => (await MetricsAsync(cluster.Nodes[1])).Contains(
                "microkernel_tls_refused_total{direction=\"in\",reason=\"revoked\"}", StringComparison.Ordinal),
            "a refusal that is counted");
    }

    [Fact]
    public async Task Call_WithARefusedCertificate_EndsItsConnection_SoThatTheNextIsJudgedAnew()
    {
        await cluster.IssueAsync("olga", "viewer");
        (await cluster.AsAdminAsync("cert", "revoke", "olga", "--reason", "test")).Succeeded();
        await Eventually.TrueAsync(
            async () => (await cluster.AsAsync("olga", cluster.Nodes[1], "get", "node")).ExitCode == 4,
            "a refused certificate");
        var connections = 0;
        using var client = new HttpClient(new SocketsHttpHandler
        {
            SslOptions =
            {
                ClientCertificates = [cluster.CertificateOf("olga")],
                RemoteCertificateValidationCallback = (_, shown, _, _) => shown is not null,
            },
            ConnectCallback = async (context, ct) =>
            {
                connections++;
                var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
                await socket.ConnectAsync(context.DnsEndPoint, ct);
                return new NetworkStream(socket, ownsSocket: true);
            },
        });

        await Eventually.TrueAsync(
            async () =>
            {
                using var call = new HttpRequestMessage(
                    HttpMethod.Post, $"https://{cluster.Nodes[1].Address}/microkernel.v1.ClusterService/GetStatus")
                {
                    Version = HttpVersion.Version20,
                    VersionPolicy = HttpVersionPolicy.RequestVersionExact,
                    Content = new ByteArrayContent([]),
                };
                (await client.SendAsync(call, Cancellation)).Dispose();
                return connections == 2;
            },
            "a second connection");
    }

    [Fact]
    public async Task Stranger_CertificateOfAnotherCluster_IsRefusedAndCounted()
    {
        using var stranger = new ClusterBootstrap("Main_Office", TimeProvider.System);
        var directory = Path.Combine(cluster.Directory, "stranger");
        stranger.WritePerson(
            Path.Combine(directory, "stranger.crt"), Path.Combine(directory, "stranger.key"), Role.Admin, "admin");
        Assert.NotEqual(0, (await cluster.AsAsync("stranger", cluster.First, "status")).ExitCode);
        Assert.Contains(
            "microkernel_tls_refused_total{direction=\"in\",reason=\"unknown_authority\"}",
            await MetricsAsync(cluster.First), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Secrets_Planted_AreNowhere()
    {
        var manifest = Path.Combine(Path.GetTempPath(), $"planted-{Guid.NewGuid():N}.yaml");
        await File.WriteAllTextAsync(
            manifest, $"kind: Secret\nmetadata: {{name: bmc}}\nspec: {{values: {{password: {Planted}}}}}\n",
            Cancellation);
        (await cluster.AsAdminAsync("apply", "-f", manifest)).Succeeded();
        Assert.Contains("unchanged", (await cluster.AsAdminAsync("apply", "-f", manifest))
            .Succeeded().Output, StringComparison.Ordinal);
        File.Delete(manifest);
        (await cluster.AsAdminAsync("secret", "rotate-key")).Succeeded();

        var seen = new StringBuilder();
        string[][] commands =
        [
            ["get", "secret", "bmc", "-o", "json"], ["get", "all", "-o", "yaml"], ["events", "-o", "json"],
            ["audit", "-o", "json"], ["status", "-o", "json"], ["plan", "-o", "json"],
        ];
        foreach (var command in commands)
        {
            var run = await cluster.AsAdminAsync(command);
            seen.Append(run.Output).Append(run.Error);
        }
        var pki = cluster.First.Pki;
        seen.Append((await cluster.EtcdctlAsync(pki.AdminCertificate, pki.AdminKey, "get", "--prefix", "/"))
            .Succeeded().Output);
        foreach (var node in cluster.Nodes)
        {
            seen.Append(await MetricsAsync(node));
        }

        foreach (var process in System.IO.Directory.EnumerateDirectories("/proc")
            .Where(path => int.TryParse(Path.GetFileName(path), out _)))
        {
            try
            {
                seen.Append(await File.ReadAllTextAsync(Path.Combine(process, "cmdline"), Cancellation));
            }
            catch (IOException)
            {
                // It has ended meanwhile.
            }
        }
        Assert.DoesNotContain(Planted, seen.ToString(), StringComparison.Ordinal);
        var clear = Encoding.UTF8.GetBytes(Planted);
        foreach (var file in System.IO.Directory.EnumerateFiles(cluster.Directory, "*", SearchOption.AllDirectories)
            .Where(file => !file.EndsWith(".sock", StringComparison.Ordinal) && new FileInfo(file).Length > 0))
        {
            Assert.False((await File.ReadAllBytesAsync(file, Cancellation)).AsSpan().IndexOf(clear) >= 0, file);
        }
    }

    [Fact]
    public async Task Audit_Change_HasWhoWhereOldAndNew()
    {
        (await cluster.AsAdminAsync("standby", "n2")).Succeeded();
        (await cluster.AsAdminAsync("unstandby", "n2")).Succeeded();
        var lines = (await cluster.AsAdminAsync("audit", "-o", "json")).Succeeded().Output.Trim().Split('\n');
        var record = lines.Last(line => line.Contains("SetStandby", StringComparison.Ordinal));
        Assert.Contains("\"who\": \"admin\"", record, StringComparison.Ordinal);
        Assert.Contains("\"role\": \"admin\"", record, StringComparison.Ordinal);
        Assert.Contains("\"target\": \"Node/n2\"", record, StringComparison.Ordinal);
        Assert.Contains("\"origin\": \"127.", record, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Core_Running_LeavesNoCoreDump()
    {
        var limits = await File.ReadAllTextAsync($"/proc/{cluster.First.ProcessId}/limits", Cancellation);
        Assert.Matches(@"Max core file size\s+0\s+0", limits);
    }

    [Fact]
    public async Task Insecure_ClientWithoutTls_IsNotServed() => Assert.NotEqual(
        0, (await cluster.MkctlAsync("status", "--server", cluster.First.Address, "--insecure")).ExitCode);

    private static async Task<string> MetricsAsync(SecureNode node)
    {
        using var client = new HttpClient();
        return await client.GetStringAsync(node.Metrics, Cancellation);
    }

    private async Task<string[]> TokensAsync() => (await cluster.AsAdminAsync("token", "list", "-o", "name"))
        .Succeeded().Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    private async Task IsRefusedAsync(string token, string name)
    {
        var node = new SecureNode(name, "127.0.9.99", 7400, Path.Combine(cluster.Directory, name));
        var run = await cluster.MkctlAsync(["join", token, .. node.Options]);
        Assert.Equal(4, run.ExitCode);
        Assert.Contains("the token is not valid", run.Error, StringComparison.Ordinal);
        Assert.False(File.Exists(node.Pki.Node));
    }
}
