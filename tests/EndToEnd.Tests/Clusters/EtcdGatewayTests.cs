using System.Text;
using System.Text.Json.Nodes;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;

namespace Microkernel.EndToEnd.Tests.Clusters;

public sealed class EtcdGatewayTests : InstancesTest
{
    private const string Program = "microkernel-etcd-gateway";
    private const string Denied = "etcdserver: permission denied";

    private const string Manifests = """
        { kind: Secret, metadata: { name: shop }, spec: { values: { password: sesame } } }
        ---
        kind: Resource
        metadata: { name: store }
        spec:
          agent: etcd:gateway
          parameters: { user: shop, prefix: /shop/, leader-key: /shop/leader }
          secretParameters: { password: { secret: shop, key: password } }
          clone: { promotable: {} }
        """;

    private static readonly string Leader = Bytes("/shop/leader");

    [Fact]
    public async Task Client_WithCredentialsForAPrefix_ElectsALeaderThereAndReachesNothingElse()
    {
        await using var running = await StartClusterAsync();
        var host = running.Lab["vapp2"];
        var sidecar = await StartGatewaysAsync(running);
        var second = await running.Nodes["vapp1"].MkctlAsync(
            "create", "resource", "second", "etcd:gateway", "user=a", "password=b", "prefix=/a/", "--dry-run");
        Assert.Contains("store listens on port 2379", second.Output + second.Error, StringComparison.Ordinal);
        var token = "";

        Assert.Equal("etcdserver: user name is empty", await CallAsync("kv/range", $"'key':'{Leader}'", "error"));
        Assert.Null(await CallAsync("auth/authenticate", "'name':'shop','password':'wrong'", "token"));
        token = await CallAsync("auth/authenticate", "'name':'shop','password':'sesame'", "token");
        foreach (var (path, body) in Trespasses())
        {
            Assert.Equal((body, Denied), (body, await CallAsync(path, body, "error")));
        }

        var puts = Enumerable.Range(0, 257).Select(n => $"{{'request_put':{{'key':'{Bytes($"/shop/{n}")}'}}}}");
        Assert.Equal(
            "/shop/ may have at most 256 keys",
            await CallAsync("kv/txn", $"'success':[{string.Join(',', puts)}]", "error"));

        var lease = await CallAsync("lease/grant", "'TTL':600", "ID");
        await CallAsync("kv/put", $"'key':'{Leader}','value':'{Bytes("vapp2")}','lease':'{lease}'", "header");
        await running.WaitForAsync(s => PromotedNode(s, "store") == "vapp2", "the role on the key's holder");

        await sidecar.KillAsync(Cancellation);
        await sidecar.StartAsync(Cancellation);
        Assert.Contains(
            "\"600\"", await CallAsync("lease/keepalive", $"'ID':'{lease}'", "result"), StringComparison.Ordinal);

        await CallAsync("lease/revoke", $"'ID':'{lease}'", "header");
        var after = await running.WaitForAsync(s => !Find(s, "store").Instances.Any(i => i.Promoted), "no role");
        Assert.Empty(Find(after, "store").Failures);

        Task<string?> CallAsync(string path, string fields, string wanted) =>
            PostAsync(host, token, path, fields, wanted);
    }

    [Fact]
    public async Task Gateway_RefusesAHugeAnswerAndAReplacedPassword()
    {
        await using var running = await StartClusterAsync();
        var host = running.Lab["vapp2"];
        await StartGatewaysAsync(running);
        var token = await SignInAsync(host, "sesame");
        var key = $"'key':'{Bytes("/shop/large")}'";
        await PostAsync(host, token, "kv/put", $"{key},'value':'{Bytes(new('v', 80_000))}'", "header");

        Assert.Null(await ReadAsync(times: 10));
        Assert.Equal("the reads of a transaction may return at most 4 MiB", await ReadAsync(times: 100));

        await DeclareAsync(running, Manifests.Replace("sesame", "barley", StringComparison.Ordinal));
        await Eventually.TrueAsync(async () => await SignInAsync(host, "barley") is not null, "the new password");
        await Eventually.TrueAsync(async () => await SignInAsync(host, "sesame") is null, "the old one to end");
        Assert.Equal("etcdserver: invalid auth token", await ReadAsync(times: 1));

        Task<string?> ReadAsync(int times)
        {
            var reads = Enumerable.Repeat("{'request_range':{" + key + "}}", times);
            return PostAsync(host, token, "kv/txn", $"'success':[{string.Join(',', reads)}]", "error");
        }
    }

    [Fact]
    public async Task Host_VerifiedOff_LosesOnlyTheLeaseThatIsKnownToBeItsOwn()
    {
        await using var running = await StartClusterAsync();
        var lost = running.Lab["vapp2"];
        await StartGatewaysAsync(running);
        var token = await SignInAsync(lost, "sesame");
        var stranger = Bytes("/shop/members/elsewhere");
        foreach (var key in new[] { stranger, Leader })
        {
            var lease = await PostAsync(lost, token, "lease/grant", "'TTL':3600", "ID");
            await PostAsync(lost, token, "kv/put", $"'key':'{key}','value':'{Bytes("vapp2")}','lease':'{lease}'", "");
        }

        await running.WaitForAsync(s => PromotedNode(s, "store") == "vapp2", "the role on the key's holder");
        await lost.KillAsync(Cancellation);

        await Eventually.TrueAsync(async () => await ReadAsync(Leader, "kvs") is null, "the end of the lease");
        Assert.Null(await ReadAsync(Leader, "error"));
        Assert.NotNull(await ReadAsync(stranger, "kvs"));

        Task<string?> ReadAsync(string key, string wanted) =>
            PostAsync(running.Lab["vapp1"], token, "kv/range", $"'key':'{key}','serializable':true", wanted);
    }

    [Fact]
    public async Task Restore_FromBeforeASwitchover_NeverServesTheFormerLeader()
    {
        const string Backup = "/run/lab/night.mkb";
        await using var running = await StartClusterAsync();
        var host = running.Lab["vapp1"];
        await StartGatewaysAsync(running);
        var token = await SignInAsync(host, "sesame");
        await LeadAsync("vapp1");
        (await running.Observer.MkctlAsync("backup", Backup)).EnsureSuccess();
        await LeadAsync("vapp2");

        await Restoration.RunAsync(running, Backup, ClusterPrograms.OnHost(ClusterPrograms.Core), Cancellation);

        Assert.Null(await ReadLeaderAsync());
        await running.WaitForAsync(s => s.Problems.Any(problem => problem.Code == "MK-GATEWAY-HELD"), "the hold");
        Assert.Null(await ReadLeaderAsync());
        await Eventually.TrueAsync(
            async () =>
                (await running.Observer.MkctlAsync("gateway", "resume", "store", "--leader", "vapp2")).ExitCode == 0,
            "the last leader is accepted");
        await Eventually.TrueAsync(async () => await ReadLeaderAsync() is not null, "the leader key");
        Assert.Contains(Bytes("vapp2"), await ReadLeaderAsync(), StringComparison.Ordinal);

        Task<string?> ReadLeaderAsync() =>
            PostAsync(host, token, "kv/range", $"'key':'{Leader}','serializable':true", "kvs");

        async Task LeadAsync(string node)
        {
            var lease = await PostAsync(host, token, "lease/grant", "'TTL':3600", "ID");
            await PostAsync(host, token, "kv/put", $"'key':'{Leader}','value':'{Bytes(node)}','lease':'{lease}'", "");
            await running.WaitForAsync(s => PromotedNode(s, "store") == node, $"the role on {node}");
        }
    }

    [Fact]
    public async Task Restore_WithTheLastLeaderInStandby_AcceptsNoOtherLeader()
    {
        const string Backup = "/run/lab/night.mkb";
        await using var running = await StartClusterAsync();
        var host = running.Lab["vapp2"];
        await StartGatewaysAsync(running);
        var token = await SignInAsync(host, "sesame");
        await PostAsync(host, token, "kv/put", $"'key':'{Leader}','value':'{Bytes("vapp2")}'", "");
        await running.WaitForAsync(s => PromotedNode(s, "store") == "vapp2", "the role on the key's holder");
        (await running.Observer.MkctlAsync("standby", "vapp2", "--force")).EnsureSuccess();
        await running.WaitForAsync(s => Find(s, "store").Nodes is ["vapp1"], "no gateway on vapp2");
        (await running.Observer.MkctlAsync("backup", Backup)).EnsureSuccess();

        await Restoration.RunAsync(running, Backup, ClusterPrograms.OnHost(ClusterPrograms.Core), Cancellation);

        await running.WaitForAsync(
            s => s.Transition is null && s.Nodes.Count(node => node.Attributes.ContainsKey("last-leader:store")) == 2,
            "what both hosts remember");
        var refused = await running.Observer.MkctlAsync("gateway", "resume", "store", "--leader", "vapp1");
        Assert.Contains("vapp2 is the last leader", refused.Error, StringComparison.Ordinal);
    }

    /// <summary>Returns the sidecar of vapp2.</summary>
    private static async Task<HostService> StartGatewaysAsync(TestCluster<WebStack> running)
    {
        await StartSidecarAsync(running.Lab["vapp1"]);
        var sidecar = await StartSidecarAsync(running.Lab["vapp2"]);
        await running.WaitForAsync(
            s => s.Nodes.Count(node => node.Drivers.Any(driver => driver.Name == "etcd")) == 2, "both sidecars");
        await DeclareAsync(running, Manifests);
        await running.WaitForAsync(s => RunsOn(s, "store", "vapp1", "vapp2"), "both gateways");
        return sidecar;
    }

    private static Task<string?> SignInAsync(Host host, string password) =>
        PostAsync(host, "", "auth/authenticate", $"'name':'shop','password':'{password}'", "token");

    private static async Task<string?> PostAsync(Host host, string? token, string path, string fields, string wanted)
    {
        string[] curl =
        [
            "curl", "--silent", "--retry", "6", "--retry-all-errors", "--output", "/run/host/answer", "--header",
            $"Authorization: {token}", "--data", $"{{{fields.Replace('\'', '"')}}}", $"127.0.0.1:2379/v3/{path}",
        ];
        (await host.ExecuteAsync(curl, TimeSpan.FromMinutes(2), Cancellation)).EnsureSuccess();
        var answer = await File.ReadAllTextAsync(Path.Combine(host.Home, "answer"), Cancellation);
        return JsonNode.Parse(answer)![wanted]?.ToString();
    }

    private static (string Path, string Body)[] Trespasses()
    {
        var foreign = $"'key':'{Bytes("/shopping")}'";
        return
        [
            ("kv/range", foreign), ("kv/put", foreign), ("kv/deleterange", foreign),
            ("kv/range", $"'key':'{Leader}','range_end':'{Bytes("\0")}'"),
            ("kv/range", $"'key':'{Leader}','range_end':'{Bytes("/shop1")}'"),
            ("kv/txn", "'compare':[{" + foreign + "}]"),
            ("kv/txn", "'failure':[{'request_txn':{'success':[{'request_put':{" + foreign + "}}]}}]"),
            ("watch", "'create_request':{" + foreign + "}"),
            ("kv/put", $"'key':'{Leader}','lease':7"), ("lease/revoke", "'ID':7"), ("lease/keepalive", "'ID':7"),
        ];
    }

    private static async Task<HostService> StartSidecarAsync(Host host)
    {
        var service = new HostService(host, Program);
        service.Install(
        [
            ClusterPrograms.OnHost(Program), "--driver-dir", CoreConfiguration.DriverDirectory,
            "--data-dir", "/run/host/gateway",
        ]);
        await service.StartAsync(Cancellation);
        return service;
    }

    private static string Bytes(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));
}
