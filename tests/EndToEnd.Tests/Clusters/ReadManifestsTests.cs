using Microkernel.EndToEnd.Clusters;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>The core has mkctl read what the console sends.</summary>
public sealed class ReadManifestsTests : ClusterTest
{
    [Fact]
    public async Task ReadManifests_LargeTextAndWrongText_GiveObjectsAndMistakes()
    {
        const int Groups = 9000;
        await using var running = await StartClusterAsync();
        using var core = await CoreSocket.OpenAsync(running.Observer.Host);
        var objects = new ObjectService.ObjectServiceClient(core);
        var large = string.Join("---\n", Enumerable.Range(0, Groups).Select(number =>
            $"kind: Group\nmetadata: {{name: g{number}, annotations: {{city: Köln}}}}\nspec: {{members: [web]}}\n"));

        var read = await objects.ReadManifestsAsync(new() { Text = large }, cancellationToken: Cancellation);
        var wrong = await objects.ReadManifestsAsync(new() { Text = "kind: Grup" }, cancellationToken: Cancellation);

        Assert.Equal(Groups, read.Objects.Count);
        Assert.Equal("Köln", read.Objects[^1].Object.Metadata.Annotations["city"]);
        Assert.Contains(wrong.Mistakes, mistake => mistake.Message.Contains("Grup", StringComparison.Ordinal));
    }
}
