using Grpc.Core;
using Microkernel.Cli.Tests.Cluster;
using Microkernel.Cli.Tests.Commands.Contract;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Commands;

/// <summary>
/// Manifests that are kept in version control: <c>diff -f</c>, <c>apply --prune</c> and <c>apply --wait</c>.
/// </summary>
public class GitWorkflowTests
{
    private const string Web =
        "{ kind: Resource, metadata: { name: web, labels: { source: git } }, spec: { agent: 'lsb:web', parameters: { port: '80' } } }";

    private const string Declared =
        $$"""
        { kind: Node, metadata: { name: a, labels: { source: git } }, spec: { id: 1 } }
        ---
        {{Web}}
        ---
        { kind: Resource, metadata: { name: old, labels: { source: git } }, spec: { agent: 'lsb:old' } }
        ---
        { kind: Resource, metadata: { name: by-hand }, spec: { agent: 'lsb:mail', instanceName: mail } }
        ---
        { kind: Secret, metadata: { name: db }, spec: { values: { password: '' } } }
        """;

    [Fact]
    public async Task Diff_AResourceThatACommandHasDisabled_Differs()
    {
        await using var cluster = await DeclaredCluster.StartAsync(
            Web.Replace("spec: {", "spec: { targetRole: Stopped,", StringComparison.Ordinal));

        var run = await RunAsync(cluster.Server, Web, "diff --exit-code");

        Assert.Equal(ExitCodes.Different, run.ExitCode);
        Assert.Contains("Resource/web stays disabled", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Diff_Manifests_ShowsEachFieldAndChangesNothing()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Declared);
        var manifests = Web.Replace("parameters: { port: '80' }", "stickiness: 5", StringComparison.Ordinal)
            + "\n---\n{ kind: Group, metadata: { name: site, labels: { source: git } }, spec: { members: [web] } }";

        var run = await RunAsync(cluster.Server, manifests, "diff --prune -l source=git --exit-code");

        Assert.Equal(
            """
            Resource/web changes
              spec.parameters.port: 80 -> -
              spec.stickiness: - -> 5
            Group/site is created
              metadata.labels.source: git
              spec.members: web
            Resource/old is deleted

            """,
            run.Output);
        Assert.Equal((ExitCodes.Different, 0), (run.ExitCode, cluster.Applied.Count()));
    }

    [Theory]
    [InlineData(Web)]
    [InlineData("{ kind: Node, metadata: { name: a, labels: { source: git } }, spec: {} }")]
    [InlineData("{ kind: Resource, metadata: { name: by-hand }, spec: { agent: 'lsb:mail' } }")]
    public async Task Diff_OnlyWhatTheClusterKeepsIsMissing_FindsNone(string manifests)
    {
        await using var cluster = await DeclaredCluster.StartAsync(Declared);

        var run = await RunAsync(cluster.Server, manifests, "diff --exit-code");

        Assert.Equal((ExitCodes.Ok, ""), (run.ExitCode, run.Output));
    }

    [Theory]
    [InlineData("diff", "spec.values: a value differs")]
    [InlineData("diff -o json", "\"db\"")]
    public async Task Diff_SecretWithAnotherValue_SaysSoWithoutTheValue(string command, string said)
    {
        await using var cluster = await DeclaredCluster.StartAsync(Declared);

        var run = await RunAsync(
            cluster.Server, "{ kind: Secret, metadata: { name: db }, spec: { values: { password: hush } } }", command);

        Assert.Contains(said, run.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("hush", run.Output + run.Error, StringComparison.Ordinal);
        Assert.True(cluster.Applied.Single().DryRun);
    }

    [Fact]
    public async Task Diff_SecretAndNoRightToCompare_Warns()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Declared);
        cluster.Server.Answer<ApplyRequest>(_ => throw new RpcException(
            new Status(StatusCode.PermissionDenied, "ci is viewer")));

        var run = await RunAsync(
            cluster.Server, "{ kind: Secret, metadata: { name: db }, spec: { values: { password: hush } } }", "diff");

        Assert.Equal(ExitCodes.Ok, run.ExitCode);
        Assert.Contains("the values of Secret/db were not compared", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Plan_Manifests_AsksAsIfTheyWereAppliedAndChangesNothing()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Declared);

        var run = await RunAsync(cluster.Server, Web, "plan --prune -l source=git");

        var asked = cluster.Server.Requests.OfType<GetPlanRequest>().Single();
        Assert.Equal(("web", "old"), (asked.Objects.Single().Metadata.Name, asked.Deleted.Single().Name));
        Assert.Equal((ExitCodes.Ok, 0), (run.ExitCode, cluster.Applied.Count()));
    }

    [Theory]
    [InlineData("", "Resource/old deleted\n", false)]
    [InlineData(" --dry-run", "Resource/old deleted (dry run)\n", true)]
    public async Task Prune_Label_DeletesWhatHasItAndIsMissingButNoNode(string option, string said, bool stays)
    {
        await using var cluster = await DeclaredCluster.StartAsync(Declared);

        var run = await RunAsync(cluster.Server, Web, $"apply --prune -l source=git{option}");

        Assert.Contains(said, run.Output, StringComparison.Ordinal);
        Assert.Equal(
            (stays, true, true), (cluster.Has("Resource/old"), cluster.Has("Resource/by-hand"), cluster.Has("Node/a")));
    }

    [Theory]
    [InlineData("apply --prune", ExitCodes.Usage, "--prune needs --selector")]
    [InlineData("apply -l source=git", ExitCodes.Usage, "only with --prune")]
    [InlineData("apply --prune -l source!=hand", ExitCodes.Usage, "at least one KEY=VALUE")]
    [InlineData("apply --prune -l team=shop", ExitCodes.Refused, "No object of the manifests has team=shop")]
    [InlineData("diff --since 2h", ExitCodes.Usage, "leave out --since")]
    public async Task Options_DoNotFit_ChangeNothing(string command, int exitCode, string said)
    {
        await using var cluster = await DeclaredCluster.StartAsync(Declared);

        var run = await RunAsync(cluster.Server, Web, command);

        Assert.Contains(said, run.Error, StringComparison.Ordinal);
        Assert.Equal((exitCode, 0), (run.ExitCode, cluster.Applied.Count()));
    }

    [Theory]
    [InlineData("{ kind: Resource, metadata: { name: new }, spec: { agent: 'model:plain' } }", "new", "n2")]
    [InlineData(
        "{ kind: Resource, metadata: { name: mail }, spec: { agent: 'model:plain', targetRole: Stopped } }", "mail",
        "")]
    [InlineData(
        "{ kind: Location, metadata: { name: off }, spec: { resource: site, node: n1, score: -INFINITY } }", "web", "n2")]
    [InlineData(
        "{ kind: Resource, metadata: { name: new }, spec: { agent: 'model:plain', managed: false } }", "new", "")]
    public async Task Wait_NothingInTheWay_EndsWhenItIsSo(string manifests, string resource, string places)
    {
        await using var cluster = await Office.AfterAsync();

        var run = await RunAsync(cluster.Server, manifests, "apply --wait");

        Assert.Equal((ExitCodes.Ok, places), (run.ExitCode, cluster.Hosts.PlacesOf(resource)));
    }

    [Theory]
    [InlineData("site", "{ kind: Resource, metadata: { name: ip }, spec: { agent: 'model:plain' } }")]
    [InlineData("web", "{ kind: Group, metadata: { name: site }, spec: { members: [ip, web] } }")]
    public async Task WaitAndDiff_ItsGroupOrMemberIsDisabled_NameThat(string disabled, string manifests)
    {
        await using var cluster = await Office.AfterAsync($"disable {disabled}");

        var wait = await RunAsync(cluster.Server, manifests, "apply --wait");
        var diff = await RunAsync(cluster.Server, manifests, "diff --exit-code");

        Assert.Equal((ExitCodes.Failed, ExitCodes.Different), (wait.ExitCode, diff.ExitCode));
        Assert.Contains($"'mkctl enable {disabled}'", wait.Error, StringComparison.Ordinal);
        Assert.Contains($"has disabled {disabled}", diff.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Wait_TheStartFails_EndsWithWhatTheAgentSaid()
    {
        await using var cluster = await Office.AfterAsync("standby n1");
        cluster.Hosts.Failing.Add("start new@n2");

        var run = await RunAsync(
            cluster.Server, "{ kind: Resource, metadata: { name: new }, spec: { agent: 'model:plain' } }",
            "apply --wait");

        Assert.Contains("start of new failed on n2: no such file", run.Error, StringComparison.Ordinal);
        Assert.Equal(ExitCodes.Failed, run.ExitCode);
    }

    private static Task<CommandRun> RunAsync(ScriptedCluster cluster, string manifests, string command) =>
        CommandRun.StartAsync(new Surroundings { Input = manifests }, [.. command
            .Split(' '), "-f", "-", "--server", cluster.Address]);
}
