using System.Text;
using Microkernel.Cli.Tests.Cluster;
using Microkernel.Manifests;
using Microkernel.Model;
using Microkernel.Model.Validation;

namespace Microkernel.Cli.Tests.Commands.Changes;

/// <summary>A File from the command line, and back as a manifest or a difference.</summary>
public sealed class CreateFileTests : IDisposable
{
    private const string Declared =
        """{ kind: File, metadata: { name: web }, spec: { path: /etc/web.conf, mode: 0640, text: "a\nb\nc\nd\n" } }""";

    private readonly TestFolder _folder = new();

    [Theory]
    [InlineData("<domain>\n\t<name>größe</name>\n\n# no: comment\n---\n</domain>\n", "  text: |\n    <domain>\n")]
    [InlineData("\uFEFFwindows\r\n", "  text: \"")]
    [InlineData(" indented \n\n", "  text: \"")]
    [InlineData("", "  text: \"\"")]
    [InlineData("\0\u001b", "  binary: ")]
    public async Task Content_OfAnyKind_SurvivesGetAndApplyByteForByte(string content, string form)
    {
        await using var cluster = await DeclaredCluster.StartAsync(Declared);
        var bytes = Encoding.UTF8.GetBytes(content);

        await cluster.RunAsync("create", "file", "new", "--from", Source(bytes));

        var yaml = ManifestWriter.ToYaml([cluster["File/new"]]);
        var read = ManifestReader.Read(yaml).Single().Object;
        Assert.Contains(form, yaml, StringComparison.Ordinal);
        Assert.Equal(bytes, read.File.OwnContent().ToByteArray());
        Assert.Equal((_folder.File("source"), "0755"), (read.File.Path, read.File.Mode));
        Assert.Empty(ObjectValidator.Validate(read));
    }

    [Fact]
    public async Task Name_IsTaken_OnlyReplaceChangesTheContentAndNothingElse()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Declared);
        string[] create = ["create", "file", "web", "--from", Source("new"u8)];

        Assert.Equal(ExitCodes.Refused, (await cluster.RunAsync(create)).ExitCode);
        await cluster.RunAsync([.. create, "--replace"]);

        Assert.Equal(new V1.FileSpec { Path = "/etc/web.conf", Mode = "0640", Text = "new" }, cluster["File/web"].File);
    }

    [Fact]
    public async Task Secret_Given_KeepsTheContentOutOfTheFileAndFromOtherUsers()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Declared);

        await cluster.RunAsync(
            "create", "file", "key", "--from", Source("sesame\n"u8), "--path", "/etc/key", "--secret");

        Assert.Equal("sesame\n", cluster.Applied.Single().Objects[0].Secret.Values["content"]);
        Assert.Equal(
            ("key", "0600"), (cluster["File/key"].File.Secret.Secret, cluster["File/key"].File.EffectiveMode()));
    }

    [Fact]
    public async Task Source_TooLarge_IsRefusedWithTheLimit()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Declared);

        var run = await cluster.RunAsync(
            "create", "file", "new", "--from", Source(new byte[EffectiveFile.BytesMax + 1]));

        Assert.Equal((ExitCodes.Usage, 0), (run.ExitCode, cluster.Applied.Count()));
        Assert.Contains("524288", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void Files_EachOfTheLargestSize_AreRefusedOnlyBeyondTheirSum()
    {
        var files = Enumerable.Range(0, 9).Select(n => new V1.Object
        {
            Metadata = new V1.ObjectMeta { Name = $"f{n}" },
            File = new V1.FileSpec { Path = $"/etc/f{n}", Text = new string('x', EffectiveFile.BytesMax) },
        }).ToList();

        Assert.Empty(ObjectValidator.ValidateSet(files[..8]));
        Assert.StartsWith(
            "All Files together", Assert.Single(ObjectValidator.ValidateSet(files)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Manifest_WithTwoContents_IsRefused() => Assert.Throws<ManifestException>(
        () => ManifestReader.Read("{ kind: File, metadata: { name: f }, spec: { path: /f, text: a, binary: YQ== } }"));

    [Fact]
    public async Task Diff_OfText_ShowsTheLines()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Declared);
        var manifest = Source(
            Encoding.UTF8.GetBytes(Declared.Replace(@"a\nb\nc\nd", @"new\na\nB\nc", StringComparison.Ordinal)));

        var run = await cluster.RunAsync("diff", "-f", manifest);

        Assert.Equal(
            """
            File/web changes
              spec.text, line 1: - -> "new"
              spec.text, line 3: "b" -> "B"
              spec.text, line 5: "d" -> -

            """,
            run.Output);
    }

    public void Dispose() => _folder.Dispose();

    private string Source(ReadOnlySpan<byte> content)
    {
        var path = _folder.Script("source", "");
        File.WriteAllBytes(path, content);
        return path;
    }
}
