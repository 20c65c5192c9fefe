using Microkernel.Clients.Tests.Libraries;

namespace Microkernel.Clients.Tests.Samples;

/// <summary>The clients of docs/api/clients.md, with the built packages, against a real core.</summary>
[Collection(nameof(ClusterOfOne))]
public sealed class SampleTests(ClusterOfOne cluster)
{
    public static MatrixTheoryData<string, string> ReleasedClients =>
        new(["0729c8b6"], ["python", "typescript", "go", "csharp"]);

    [Theory]
    [InlineData("python")]
    [InlineData("python-current")]
    [InlineData("python-current-pure")]
    [InlineData("typescript")]
    [InlineData("go")]
    [InlineData("csharp")]
    public Task Client_WithCertificateAndWithToken_ListsStopsAndFollows(string language) =>
        PlayAsync(language, BuiltLibraries.Current, resource: language);

    [Theory]
    [MemberData(nameof(ReleasedClients))]
    public async Task ReleasedClient_WithTheLibraryOfItsRelease_ListsStopsAndFollows(string release, string language)
    {
        using var checkout = new TestFolder();
        await Shell.RunAsync(Repository.Root, $"packaging/unpack-released {release} {checkout.Path}");

        await PlayAsync(language, new(checkout.Path), resource: $"{language}-{release}");
    }

    private async Task PlayAsync(string language, BuiltLibraries libraries, string resource)
    {
        var folder = Directory.CreateTempSubdirectory("client-");
        var sample = await Sample.MakeAsync(language, folder.FullName, libraries);
        var server = new Dictionary<string, string>
        {
            ["MICROKERNEL_SERVER"] = cluster.Node.Address,
            ["MICROKERNEL_CA"] = cluster.Node.Pki.Authorities,
            ["NODE_NO_WARNINGS"] = "1",
        };
        var token = new Dictionary<string, string>(server) { ["MICROKERNEL_TOKEN"] = cluster.Token };
        var certificate = new Dictionary<string, string>(server)
        {
            ["MICROKERNEL_CERT"] = cluster.Node.Pki.AdminCertificate,
            ["MICROKERNEL_KEY"] = cluster.Node.Pki.AdminKey,
        };
        await cluster.DeclareAsync(resource);

        var refused = await sample.RunAsync(server, "list");
        var before = (await sample.RunAsync(certificate, "list")).Succeeded().Output;
        (await sample.RunAsync(token, "stop", resource)).Succeeded();
        var after = (await sample.RunAsync(token, "list")).Succeeded().Output;
        var events = await sample.FirstLineAsync(certificate, Path.Combine(folder.FullName, "events"), "events");

        Assert.NotEqual(0, refused.ExitCode);
        Assert.Contains(
            "this call needs a certificate or a token of the cluster", refused.Error, StringComparison.Ordinal);
        Assert.Contains($"{resource} ocf:heartbeat:Dummy started\n", before, StringComparison.Ordinal);
        Assert.Contains($"{resource} ocf:heartbeat:Dummy stopped\n", after, StringComparison.Ordinal);
        Assert.Matches(@"^\d+ [A-Z]\w+ ", events);
        if (language != "go")
        {
            var local = new Dictionary<string, string> { ["MICROKERNEL_SERVER"] = $"unix:{cluster.Node.Socket}" };
            Assert.Equal(after, (await sample.RunAsync(local, "list")).Succeeded().Output);
        }

        folder.Delete(recursive: true);
    }
}
