using System.Diagnostics;
using System.Net;
using Grpc.Core;
using Microkernel.Security.Tokens;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.SignIn;

/// <summary>Signing in to real cores, with the real PAM, proxies, provider and browser.</summary>
public sealed class SignInTests(SignInCluster running) : IClassFixture<SignInCluster>
{
    private const string Nobody = nameof(StatusCode.Unauthenticated);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("anna", "admin")]
    [InlineData("otto", "operator")]
    [InlineData("vera", "viewer")]
    public async Task Password_OfAMemberOfAGroup_OpensASessionWithItsRoleOnEveryNode(string name, string role)
    {
        using var caller = Caller(0);

        var token = await caller.SignInAsync(name);

        for (var node = 0; node < running.Nodes.Count; node++)
        {
            await AwaitCallerAsync(node, token, $"{name} {role}");
        }

        Assert.Equal($"{name} {role}", await caller.WhoAsync(token));
        // On the same connection, as the next user of a proxy.
        Assert.Equal(Nobody, await caller.WhoAsync(null));
    }

    [Theory]
    [InlineData("anna", "wrong horse", "PAM refuses anna")]
    [InlineData("anna", HostAccounts.Password + "\0more", "has a NUL")]
    [InlineData(HostAccounts.Password, "anna", "there is no such account")]
    [InlineData("outsider", HostAccounts.Password, "outsider is in none of the groups")]
    [InlineData("root", HostAccounts.Password, "root is in none of the groups")]
    [InlineData("blank", "", "the password is empty")]
    [InlineData("blank", "anything", "PAM refuses blank")]
    [InlineData("locked", HostAccounts.Password, "PAM refuses locked")]
    [InlineData("ended", HostAccounts.Password, "PAM refuses ended")]
    public async Task Refusal_IsTheSameForAll_AndOnlyTheLogSaysWhy(string name, string password, string reason)
    {
        using var caller = Caller(0);

        var refusal = await Assert.ThrowsAsync<RpcException>(() => caller.SignInAsync(name, password));

        Assert.Equal(
            (StatusCode.Unauthenticated, "the name or the password is wrong, or the account may not use the console"),
            (refusal.StatusCode, refusal.Status.Detail));
        await Eventually.TrueAsync(
            () => File.ReadLines(running.SidecarLog).Any(line =>
                line.Contains($"from {caller.Address}:", StringComparison.Ordinal)
                && line.Contains(reason, StringComparison.Ordinal)),
            () => $"'{reason}' in {File.ReadAllText(running.SidecarLog)}");
        Assert.DoesNotContain(
            "Wiese", await File.ReadAllTextAsync(running.SidecarLog, Cancellation), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Session_OfAnAccountThatIsLocked_EndsAndOthersStay()
    {
        using var caller = Caller(0);
        var (locked, other) = (await caller.SignInAsync("lena"), await caller.SignInAsync("otto"));
        var shadow = Path.Combine(running.Cluster.Directory, "shadow");

        File.WriteAllText(shadow, File.ReadAllText(shadow).Replace("lena:", "lena:!", StringComparison.Ordinal));

        await Eventually.TrueAsync(async () => await caller.WhoAsync(locked) == Nobody, "the session ends", 120);
        Assert.Equal("otto operator", await caller.WhoAsync(other));
    }

    [Fact]
    public async Task Password_RightButExpired_SaysSo()
    {
        using var caller = Caller(0);

        var refusal = await Assert.ThrowsAsync<RpcException>(() => caller.SignInAsync("stale"));

        Assert.Contains("your password has expired", refusal.Status.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Attempts_ManyAtOnce_AreLimitedToFive_AlsoForTheRightPassword_ButNotFromElsewhere()
    {
        using var caller = Caller(0);
        using var elsewhere = Caller(0);

        var refusals = await Task.WhenAll(
            Enumerable.Range(0, 8)
                .Select(_ => Assert.ThrowsAsync<RpcException>(() => caller.SignInAsync("otto", "wrong horse"))));
        var limited = await Assert.ThrowsAsync<RpcException>(() => caller.SignInAsync("otto"));

        Assert.Equal(5, refusals.Count(refusal => refusal.StatusCode == StatusCode.Unauthenticated));
        Assert.StartsWith("too many failed attempts: try again in", limited.Status.Detail, StringComparison.Ordinal);
        Assert.Equal("otto operator", await elsewhere.WhoAsync(await elsewhere.SignInAsync("otto")));
    }

    [Fact]
    public async Task Node_WithoutTheSidecar_NamesIt()
    {
        using var caller = Caller(2);

        var refusal = await Assert.ThrowsAsync<RpcException>(() => caller.SignInAsync("anna"));

        Assert.Equal("microkernel-signin does not run on n3", refusal.Status.Detail);
    }

    [Fact]
    public async Task Session_SignedOutOrDeleted_EndsEverywhereWithItsStreams()
    {
        using var first = Caller(0);
        using var third = Caller(2);
        var (leaving, deleted) = (await first.SignInAsync("vera"), await first.SignInAsync("vera"));
        await AwaitCallerAsync(2, leaving, "vera viewer");
        await AwaitCallerAsync(2, deleted, "vera viewer");
        using var stream = await third.OpenAsync("ClusterService/WatchStatus", new WatchStatusRequest(), deleted);
        Assert.Matches($"{TokenText.Parse(deleted).Id} +viewer +vera .* password@n1", (await running.Cluster
            .AsAdminAsync("token", "list")).Output);

        await third.CallAsync("IdentityService/SignOut", new SignOutRequest(), leaving);
        (await running.Cluster.AsAdminAsync("token", "delete", TokenText.Parse(deleted).Id)).Succeeded();

        await AwaitCallerAsync(0, leaving, Nobody);
        var end = await Assert.ThrowsAsync<RpcException>(async () =>
        {
            while (true)
            {
                await WebCaller.NextAsync(stream);
            }
        });
        Assert.Equal(StatusCode.Unauthenticated, end.StatusCode);
    }

    [Fact]
    public async Task Minority_AlsoAfterARestart_LetsPeopleIn_AndTheirSessionsOutliveTheReturnOfTheOthers()
    {
        var nodes = running.Nodes;
        using var before = Caller(0);
        var earlier = await before.SignInAsync("otto");
        await AwaitCallerAsync(1, earlier, "otto operator");
        string token;
        try
        {
            foreach (var node in (int[])[3, 2, 0])
            {
                nodes[node].Dispose();
            }

            nodes[0].Start();
            await running.AwaitSidecarAsync(nodes[0]);
            using var caller = Caller(0);

            token = await caller.SignInAsync("anna");

            Assert.False(GetStatusResponse.Parser.ParseFrom(
                await caller.CallAsync("ClusterService/GetStatus", new GetStatusRequest(), token)).Quorate);
            await AwaitCallerAsync(1, token, "anna admin");
            await AwaitCallerAsync(1, earlier, "otto operator");
        }
        finally
        {
            foreach (var node in nodes.Skip(2))
            {
                node.Start();
            }

            await running.AwaitAllAsync();
        }
        await AwaitCallerAsync(3, token, "anna admin");
        await AwaitCallerAsync(0, earlier, "otto operator");
    }

    [Theory]
    [InlineData("nginx", 0)]
    [InlineData("haproxy", 0)]
    [InlineData("nginx", 1)]
    public async Task Proxy_AsTheManualHasIt_CarriesTheStreamsOfManyPages_AndIsBelievedOnlyWhereItIsTrusted(
        string proxy, int node)
    {
        using var caller = running.Caller(await running.StartProxyAsync(proxy, running.Nodes[node]));
        caller.Http.DefaultRequestHeaders.Add("X-Forwarded-For", "192.0.2.7");
        var token = await caller.SignInAsync("anna");
        List<HttpResponseMessage> streams = [];

        // More than strangers may have from one address.
        for (var count = 0; count < 40; count++)
        {
            streams.Add(await caller.OpenAsync("ClusterService/WatchStatus", new WatchStatusRequest(), token));
            Assert.Equal(running.Nodes[node].Name, WatchStatusResponse.Parser.ParseFrom(
                await WebCaller.NextAsync(streams[^1])).Status.Node);
        }

        streams.ForEach(stream => stream.Dispose());
        var record = "";
        await Eventually.TrueAsync(
            async () => (record = (await running.Cluster.AsAdminAsync("audit", "-o", "json")).Output.Split('\n')
                .FirstOrDefault(
                    line => line.Contains(TokenText.Parse(token).Id, StringComparison.Ordinal), "")).Length > 0,
            "the sign-in in the audit trail");
        Assert.Contains("\"anna\"", record, StringComparison.Ordinal);
        Assert.Contains(node == 0 ? $"\"{caller.Address}\"" : "\"127.0.0.1\"", record, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Http_LeadsToHttps()
    {
        using var caller = Caller(0);

        using var answer = await caller.Http.GetAsync(new Uri($"http://{running.Nodes[0].Address}/"), Cancellation);

        Assert.Equal(
            (HttpStatusCode.TemporaryRedirect, caller.Http.BaseAddress), (answer.StatusCode, answer.Headers.Location));
    }

    [Fact]
    public async Task Page_OfAnotherOrigin_CountsByItsTokenAndNeverByTheBrowsersCertificate()
    {
        await running.Cluster.IssueAsync("carl", "admin");
        using var certificate = running.Cluster.CertificateOf("carl");
        using var caller = new WebCaller(running.Nodes[0].Address, running.Nodes[0].Pki.Authorities, certificate);
        var token = await caller.SignInAsync("vera");
        caller.Http.DefaultRequestHeaders.Add("Origin", $"https://{running.Nodes[0].Address}");
        Assert.Equal("carl admin", await caller.WhoAsync(null));

        caller.Http.DefaultRequestHeaders.Remove("Origin");
        caller.Http.DefaultRequestHeaders.Add("Origin", "https://other.invalid");

        Assert.Equal(Nobody, await caller.WhoAsync(null));
        Assert.Equal("vera viewer", await caller.WhoAsync(token));
    }

    [Fact]
    public async Task Browser_SignsInByPasswordAndByTheProvider_DirectlyAndThroughAProxy()
    {
        (await Subprocess.RunAsync(Path.Combine(Repository.Root, "packaging", "build-console"))).Succeeded();
        var (first, second) = ($"https://{running.Nodes[0].Address}/", $"https://{running.Nodes[1].Address}/");
        var proxy = $"https://{await running.StartProxyAsync("nginx", running.Nodes[0])}/";
        await running.StartProviderAsync(first, proxy);

        var played = await Subprocess.RunAsync(new ProcessStartInfo("node",
            ["--test", Path.Combine(Repository.Root, "src", "Console", "tests", "signin.test.js")])
        {
            Environment =
            {
                ["CONSOLE_URL"] = first,
                ["CONSOLE_OTHER"] = second,
                ["CONSOLE_PROXY"] = proxy,
                ["CONSOLE_PASSWORD"] = HostAccounts.Password,
            },
        });

        Assert.True(played.ExitCode == 0, played.Output + played.Error
            + await File.ReadAllTextAsync(running.SidecarLog, Cancellation));
    }

    private WebCaller Caller(int node) => running.Caller(running.Nodes[node].Address);

    private async Task AwaitCallerAsync(int node, string token, string expected)
    {
        using var caller = Caller(node);
        var found = "";
        await Eventually.TrueAsync(async () => (found = await caller.WhoAsync(token)) == expected, () =>
            $"{expected} on n{node + 1}, not {found}");
    }
}
