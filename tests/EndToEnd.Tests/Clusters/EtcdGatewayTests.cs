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
        kind: Resource
        metadata: { name: store }
        spec:
          agent: etcd:gateway
          parameters: { user: shop, password: sesame, prefix: /shop/, leader-key: /shop/leader }
          clone: { promotable: {} }
        """;

    private static readonly string Leader = Bytes("/shop/leader");

    [Fact]
    public async Task Client_WithCredentialsForAPrefix_ElectsALeaderThereAndReachesNothingElse()
    {
        await using var running = await StartClusterAsync();
        var host = running.Lab["vapp2"];
        await StartSidecarAsync(running.Lab["vapp1"]);
        var sidecar = await StartSidecarAsync(host);
        await running.WaitForAsync(
            s => s.Nodes.Count(node => node.Drivers.Any(driver => driver.Name == "etcd")) == 2, "both sidecars");
        await DeclareAsync(running, Manifests);
        await running.WaitForAsync(s => RunsOn(s, "store", "vapp1", "vapp2"), "both gateways");
        var second = await running.Cluster.Nodes["vapp1"].MkctlAsync(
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

        async Task<string?> CallAsync(string path, string fields, string wanted)
        {
            string[] curl =
            [
                "curl", "--silent", "--retry", "6", "--retry-connrefused", "--output", "/run/host/answer", "--header",
                $"Authorization: {token}", "--data", $"{{{fields.Replace('\'', '"')}}}", $"127.0.0.1:2379/v3/{path}",
            ];
            (await host.ExecuteAsync(curl, TimeSpan.FromMinutes(2), Cancellation)).EnsureSuccess();
            var answer = await File.ReadAllTextAsync(Path.Combine(host.Home, "answer"), Cancellation);
            return JsonNode.Parse(answer)![wanted]?.ToString();
        }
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
