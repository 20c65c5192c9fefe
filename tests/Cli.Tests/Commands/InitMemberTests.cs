using Microkernel.Cli.Tests.Cluster;
using Microkernel.Manifests;
using Microkernel.Model;
using Microkernel.Model.Validation;

namespace Microkernel.Cli.Tests.Commands;

/// <summary><c>mkctl init --member</c>: no node joins such a cluster, so nothing else declares its rings.</summary>
public sealed class InitMemberTests : IDisposable
{
    private readonly TestFolder _folder = new();

    private string RingFile => _folder.File("out/rings.yaml");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Members_WithAddresses_GetARingForEachPlaceThatAllHave()
    {
        var run = await InitAsync(
            "a=1@10.0.0.1:7400,[fd00::1]:7400,10.0.2.1:7400", "b=2@10.0.0.2:7400,[fd00::2]:7400!witness");

        var rings = ManifestReader.Read(File.ReadAllText(RingFile)).Select(manifest => manifest.Object).ToList();
        Assert.Equal(
            ["hb0 a 10.0.0.1", "hb0 b 10.0.0.2", "hb1 a fd00::1", "hb1 b fd00::2"],
            rings.SelectMany(ring => ring.Ring.Addresses.Select(on => $"{ring.Name()} {on.Node} {on.Address}")));
        Assert.Empty(rings.SelectMany(ObjectValidator.Validate));
        Assert.Contains($"mkctl apply -f {RingFile}", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Members_WithNames_AreToldToDeclareARing()
    {
        var run = await InitAsync("a=1@a.example.org:7400", "b=2@b.example.org:7400");

        Assert.False(File.Exists(RingFile));
        Assert.Contains("mkctl explain ring", run.Error, StringComparison.Ordinal);
    }

    private async Task<CommandRun> InitAsync(string first, string second)
    {
        var run = await CommandRun.StartAsync(
            "init", "office", "--member", first, "--member", second, "--output-dir", _folder.File("out"));
        Assert.True(run.ExitCode == 0, run.Error);
        return run;
    }
}
