using YamlDotNet.RepresentationModel;

namespace Microkernel.Packaging.Tests.Charts;

/// <summary>The chart, as a real helm takes it.</summary>
public sealed class ChartTests
{
    [Fact]
    public async Task Lint_Strict_FindsNothing()
    {
        var (exitCode, output) = await Chart.HelmAsync("lint", "--strict", Chart.Folder, "--values", Chart.AllValues);

        Assert.True(exitCode == 0, output);
    }

    [Fact]
    public async Task Template_EverythingSwitchedOn_RendersAllParts()
    {
        var objects = await Chart.RenderAsync("--values", Chart.AllValues);

        Assert.Equal(
            ["ConfigMap", "DaemonSet", "Job", "PrometheusRule", "Service", "ServiceMonitor"],
            objects.Select(item => item["kind"].ToString()).Distinct().Order());
        var witness = objects.Single(item => item["metadata"]["name"].ToString() == "test-witness");
        Assert.Equal(["heartbeat"], ContainersOf(witness));
    }

    [Fact]
    public async Task Template_OfMembersAlone_RunsTheCommonDriversOnEveryNode()
    {
        var objects = await Chart.RenderAsync(
            "--set-json", """members=[{"name":"a","id":1,"addresses":["10.0.0.1"]}]""");

        Assert.Equal(
            [["core", "journal", "notify", "jobs"], ["heartbeat", "fencing", "ocf"]],
            objects.Where(item => item["kind"].ToString() == "DaemonSet").Select(ContainersOf));
    }

    [Fact]
    public async Task Template_MembersWithSeveralAddresses_DeclaresARingWhereAllHaveOne()
    {
        var objects = await Chart.RenderAsync("--set-json", """
            members=[{"name":"a","id":1,"addresses":["a.example.org","10.0.1.1","10.0.2.1"]},{"name":"b","id":2,"addresses":["10.0.0.2","10.0.1.2"]}]
            """);

        var rings = objects.Single(
            item => item["metadata"]["name"].ToString() == "test-node")["data"]["rings.yaml"].ToString();
        Assert.Equal(
            """
            kind: Ring
            metadata: { name: hb1 }
            spec: { addresses: [{"address":"10.0.1.1","node":"a"},{"address":"10.0.1.2","node":"b"}] }
            """,
            Assert.Single(rings.Split("---").Skip(1)).Trim());
    }

    [Fact]
    public async Task Template_MembersWithIPv6_ListenThereAndHaveARing()
    {
        var objects = await Chart.RenderAsync(
            "--set-json", """members=[{"name":"a","id":1,"addresses":["fd00::1"]}]""");

        var files = string.Concat(
            objects.Where(item => item["kind"].ToString() == "ConfigMap").Select(item => item["data"].ToString()));
        Assert.Contains("listen: '[::]:7400'", files, StringComparison.Ordinal);
        Assert.Contains("a=1@[fd00::1]:7400", files, StringComparison.Ordinal);
        Assert.Contains("""{"address":"fd00::1","node":"a"}""", files, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Hooks_PullEveryImageBeforeAnUpgrade_AndStopTheClusterBeforeItsPodsAreDeleted()
    {
        var kinds = (await Chart.RenderAsync("--values", Chart.AllValues)).ToLookup(item => item["kind"].ToString());
        var hooks = kinds["Job"].ToDictionary(job => job["metadata"]["annotations"]["helm.sh/hook"].ToString());

        Assert.Equal(
            kinds["DaemonSet"].SelectMany(set => FieldsOf(set, "image")).Distinct().Order(),
            FieldsOf(hooks["pre-upgrade"], "image").Order());
        Assert.Contains("mkctl, cluster, stop, --wait", FieldsOf(hooks["pre-delete"], "command").Single());
    }

    [Theory]
    [InlineData("members=[]", "members")]
    [InlineData("""members=[{"name":"a","id":0,"addresses":["10.0.0.1"]}]""", "minimum: got 0, want 1")]
    [InlineData("""members=[{"name":"a","id":1,"addresses":["10.0.0.1:7400"]}]""", "addresses")]
    [InlineData("api.prot=7400", "prot")]
    [InlineData("api.port=\"seven\"", "want integer")]
    [InlineData("image.pullPolicy=\"Sometimes\"", "pullPolicy")]
    [InlineData("monitoring.prometheusRule.runbookUrl=\"here\"", "runbookUrl")]
    [InlineData("""nodeGroups={"x":{"drivers":["drdb"]}}""", "'drdb' is not one of drivers")]
    public async Task Template_OfBadValues_IsRefusedAndNamesTheValue(string bad, string told)
    {
        var (exitCode, output) = await Chart.HelmAsync(
            "template", "test", Chart.Folder, "--values", Chart.AllValues, "--set-json", bad);

        Assert.NotEqual(0, exitCode);
        Assert.Contains(told, output, StringComparison.Ordinal);
    }

    private static IEnumerable<string> ContainersOf(YamlNode set) => FieldsOf(set, "name");

    private static IEnumerable<string> FieldsOf(YamlNode set, string name) =>
        ((YamlSequenceNode)set["spec"]["template"]["spec"]["containers"]).Select(one => one[name].ToString());
}
