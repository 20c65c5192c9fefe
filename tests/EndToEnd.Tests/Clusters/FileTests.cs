using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>
/// docs/operator-guide/services.md, judged by what the hosts have on disk and by what an agent has read.
/// </summary>
public sealed class FileTests : InstancesTest
{
    // The lab's hosts keep this part of /etc from boot to boot.
    private const string Config = "/etc/microkernel/site/guest.conf";
    private const string Key = "/etc/microkernel/site/key";
    private const string Backup = "/run/lab/files.mkb";

    private const string Declared =
        $$"""
        { kind: File, metadata: { name: guest }, spec: { path: {{Config}}, text: one, mode: 0640 } }
        ---
        { kind: Secret, metadata: { name: site }, spec: { values: { key: sesame } } }
        ---
        { kind: File, metadata: { name: key }, spec: { path: {{Key}}, secret: { secret: site, key: key } } }
        ---
        { kind: Resource, metadata: { name: guest }, spec: { agent: "ocf:lab:configured", parameters: { config: {{Config}} } } }
        ---
        { kind: Location, metadata: { name: guest-first }, spec: { resource: guest, node: vapp1, score: 10 } }
        """;

    [Fact]
    public async Task File_ThroughChangesAndFailovers_IsInPlaceBeforeEachActionThatNeedsIt()
    {
        await using var running = await StartClusterAsync();
        await DeclareOverAFileThatWasThereAsync(running);
        await FailOverToAHostThatWasOffAsync(running);
        await ComeBackUnableToWriteAsync(running);
        await ChangeByHandAsync(running);
        await RestoreAsync(running);

        await MkctlAsync(running, "delete", "file", "key");
        await Eventually.TrueAsync(() => OnDisk(running, "vapp1", Key) is null
            && OnDisk(running, "vapp2", Key) is null, "the key gone from both");
    }

    private static async Task DeclareOverAFileThatWasThereAsync(TestCluster<WebStack> running)
    {
        await ShellAsync(running, "vapp2", $"mkdir /etc/microkernel/site; printf mine >{Config}");

        await DeclareAsync(running, Declared);

        await running.WaitForAsync(
            s => RunsOn(s, "guest", "vapp1") && s.Problems.Any(p => p.Code == "MK-FILE-REPLACED"),
            "the guest, and word of the copy");
        await Eventually.TrueAsync(() => OnDisk(running, "vapp1", Key) == "sesame"
            && OnDisk(running, "vapp2", Key) == "sesame", "the key on both");
        Assert.Equal("640\n600\n", await ShellAsync(running, "vapp2", $"stat -c %a {Config} {Key}"));
        Assert.Equal("mine", await ShellAsync(running, "vapp2", $"cat /var/lib/microkernel-files/saved{Config}/*"));
        Assert.Equal(["monitor one"], TakeActions(running, "vapp2").Distinct());
        Assert.Null(OnDisk(running, Scenario.Observer, Config));
    }

    private static async Task FailOverToAHostThatWasOffAsync(TestCluster<WebStack> running)
    {
        await PowerOffAsync(running, "vapp2");
        await ShellAsync(running, Scenario.Observer, "printf two >/run/guest.conf");
        string[] change = ["create", "file", "guest", "--from", "/run/guest.conf", "--replace"];
        Assert.Contains(
            "guest is not restarted", await MkctlAsync(running, [.. change, "--dry-run"]), StringComparison.Ordinal);

        await MkctlAsync(running, change);

        await Eventually.TrueAsync(
            () => OnDisk(running, "vapp1", Config) == "two", "the change on the host that is on");
        Assert.Equal("one", OnDisk(running, "vapp2", Config));
        Assert.Equal(["start one"], TakeActions(running, "vapp1")
            .Where(action => action.StartsWith("st", StringComparison.Ordinal)));

        await running.Lab["vapp2"].TurnOnAsync(Cancellation);
        await running.WaitForAsync(s => StateOf(s, "vapp2") == NodeState.Online && s.Transition is null, "vapp2 back");
        await PowerOffAsync(running, "vapp1");

        await running.WaitForAsync(s => RunsOn(s, "guest", "vapp2"), "the guest on vapp2");
        Assert.Equal(["monitor two", "start two"], TakeActions(running, "vapp2").Distinct());
        Assert.DoesNotContain(await running.EventsAsync(), e => e.Code == "FileReplaced"
            && e.Message.Contains("outside", StringComparison.Ordinal));
    }

    private static async Task ComeBackUnableToWriteAsync(TestCluster<WebStack> running)
    {
        var obstacle = PathOf(running, "vapp1", Config);
        File.Delete(obstacle);
        Directory.CreateDirectory(obstacle);
        TakeActions(running, "vapp1");
        await running.Lab["vapp1"].TurnOnAsync(Cancellation);
        await running.WaitForAsync(
            s => StateOf(s, "vapp1") == NodeState.Online
                && s.Problems.Any(p => p.Code == "MK-FILE"
                    && p.Message.Contains("on vapp1: a directory is there", StringComparison.Ordinal)),
            "vapp1 back, saying what it cannot write");

        var refused = await running.Observer.MkctlAsync("standby", "vapp2");
        Assert.Contains("File/guest cannot be written", refused.Error, StringComparison.Ordinal);
        await MkctlAsync(running, "standby", "vapp2", "--force");

        await running.WaitForAsync(
            s => Scenario.ActiveNode(s) == "vapp1" && Find(s, "guest").State == RunState.Stopped
                && s.Transition is null,
            "all but the guest on vapp1");
        // The second probe reads the stand-in.
        Assert.Equal(["monitor nothing", "monitor two"], TakeActions(running, "vapp1").Distinct());
        Assert.True(await running.Lab["vapp1"].IsOnAsync(Cancellation));

        Directory.Delete(obstacle);
        await running.WaitForAsync(s => RunsOn(s, "guest", "vapp1")
            && s.Problems.All(p => p.Code != "MK-FILE"), "the guest started by itself");
        Assert.Equal(["monitor two", "start two"], TakeActions(running, "vapp1").Distinct());
    }

    private static async Task ChangeByHandAsync(TestCluster<WebStack> running)
    {
        await ShellAsync(running, "vapp1", $"printf edited >{Config}");

        await Eventually.TrueAsync(
            async () => (await running.EventsAsync()).Any(e => e is { Code: "FileReplaced", Node: "vapp1" }
                && e.Message.Contains("changed outside of the cluster", StringComparison.Ordinal)),
            "an event of the change by hand");
        Assert.Equal("two", OnDisk(running, "vapp1", Config));
        Assert.Equal("edited", await ShellAsync(running, "vapp1", $"cat /var/lib/microkernel-files/saved{Config}/*"));
    }

    private static async Task RestoreAsync(TestCluster<WebStack> running)
    {
        await MkctlAsync(running, "backup", Backup);
        await MkctlAsync(running, "set", "file/guest", "spec.text=three");
        await Eventually.TrueAsync(() => OnDisk(running, "vapp2", Config) == "three", "the change after the backup");

        await Restoration.RunAsync(running, Backup, ClusterPrograms.OnHost(ClusterPrograms.Core), Cancellation);

        await running.WaitForAsync(s => s.Quorate && s.Nodes.All(n => n.State == NodeState.Online), "all nodes online");
        await Eventually.TrueAsync(
            () => OnDisk(running, "vapp1", Config) == "two" && OnDisk(running, "vapp2", Config) == "two",
            "the content of the backup on both");
    }

    private static async Task PowerOffAsync(TestCluster<WebStack> running, string node)
    {
        await running.Lab[node].KillAsync(Cancellation);
        await running.WaitForAsync(s => s.Quorate && StateOf(s, node) == NodeState.Offline, $"{node} known to be off");
    }

    private static NodeState StateOf(GetStatusResponse status, string node) =>
        status.Nodes.Single(n => n.Name == node).State;

    private static string PathOf(TestCluster<WebStack> running, string host, string path) =>
        Path.Combine(running.Lab[host].Home, "etc", Path.GetRelativePath("/etc/microkernel", path));

    private static string? OnDisk(TestCluster<WebStack> running, string host, string path)
    {
        try
        {
            return File.ReadAllText(PathOf(running, host, path));
        }
        catch (IOException e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    /// <summary>The agent's actions since the last call, each with what it has read.</summary>
    private static string[] TakeActions(TestCluster<WebStack> running, string host)
    {
        var log = Path.Combine(running.Lab[host].Home, "configured.log");
        var actions = File.Exists(log) ? File.ReadAllLines(log) : [];
        File.Delete(log);
        return actions;
    }

    private static async Task<string> MkctlAsync(TestCluster<WebStack> running, params string[] arguments) =>
        (await running.Observer.MkctlAsync(arguments)).EnsureSuccess().Error;

    private static async Task<string> ShellAsync(TestCluster<WebStack> running, string host, string script) =>
        (await running.Lab[host].ExecuteAsync(["sh", "-ec", script])).EnsureSuccess().Output;
}
