using System.Text;
using Microkernel.Model;

namespace Microkernel.Import.Tests.Readings;

/// <summary>Scripts and files beside a configuration, which the hosts still need after the import.</summary>
public class FilesInUseTests
{
    private const string Kept = "primitive disk ocf:linbit:drbd params drbd_resource=data\nms mirror disk";

    [Fact]
    public void HeartbeatScript_WithoutStatus_IsLeftOut()
    {
        var result = Import("own-script-1");

        Assert.Equal(["IPaddr-192.0.2.10"], result.Get("east-services").Group.Members);
        result.Reports("/etc/ha.d/resource.d/bounce-shares has no action \"status\"");
    }

    [Theory]
    [InlineData("ha.d/resource.d/app", "case $1 in status) pidof app;; esac", "lsb:/etc/ha.d/resource.d/app")]
    [InlineData("ha.d/resource.d/app", "exec /etc/init.d/other \"$1\"", "lsb:/etc/ha.d/resource.d/app")]
    [InlineData("ha.d/resource.d/app", "# no status\ncase \"$1\" in start) app;; esac", null)]
    [InlineData("init.d/app", "case $1 in status) pidof app;; esac", "lsb:app")]
    [InlineData("init.d/app", "case $1 in start) app;; *) echo Usage: start, status;; esac", null)]
    [InlineData("init.d/other", "true", "lsb:app")]
    public void HeartbeatScript_IsRunWhereItIs_AndMustAnswerStatus(string path, string script, string? agent)
    {
        var file = Input(path, $"#!/bin/sh\n{script}") with { IsNamed = false };

        var result = Importer.Import([Input("haresources", "east 192.0.2.10 app"), file]);

        Assert.Equal(agent, result.Objects.FirstOrDefault(one => one.Name() == "app")?.Resource.Agent);
        result.Reports("must answer \"status\" by its exit code");
    }

    [Theory]
    [InlineData("script-beside-1")]
    [InlineData("script-beside-1/east/keepalived.conf script-beside-1/east/alive.sh")]
    public void Script_ThatTheConfigurationNames_IsNoFinding(string paths) =>
        Assert.DoesNotContain("alive.sh:", Import(paths).ToText(), StringComparison.Ordinal);

    [Fact]
    public void Script_ThatNothingNames_IsAnErrorOnlyIfItWasNamed()
    {
        var script = Input("tool.sh", "#!/bin/sh\ntrue");

        Assert.False(Importer.Import([Input("cib.crm", Kept), script]).Succeeded);
        Importer.Import([Input("cib.crm", Kept), script with { IsNamed = false }])
            .Reports("no imported object runs this script");
    }

    [Fact]
    public void CommonSection_ThatAKeptAgentReads_IsNotSaidToHaveNoEffect() =>
        Assert.DoesNotContain("no effect", Import("kept-common-1").ToText(), StringComparison.Ordinal);

    [Fact]
    public void CommonSection_WithoutTheResourcesFile_StaysInUseAndItsHandlersAreChecked()
    {
        var result = ImportedTexts.Of(
            Kept, "common { net { protocol C; } handlers { fence-peer \"/usr/lib/drbd/crm-fence-peer.sh\"; } }");

        Assert.DoesNotContain("no effect", result.ToText(), StringComparison.Ordinal);
        result.Reports("this script asks a cluster manager that is gone");
    }

    private static ImportInput Input(string name, string text) => new(name, name, Encoding.UTF8.GetBytes(text));

    private static ImportResult Import(string paths) => Importer.ImportPaths(
        paths.Split(' ').Select(path => Path.Combine(AppContext.BaseDirectory, "Readings", path)));
}
