using Microkernel.Cli.Manifests;

namespace Microkernel.Cli.Tests.Manifests;

public sealed class ReadManifestsFilterTests
{
    private const string Group = "kind: Group\nmetadata:\n  name: shop\nspec:\n  members: [web]\n";

    [Fact]
    public void Read_TwoDocuments_GivesEachObjectWithTheLinesOfItsFields()
    {
        var read = ReadManifestsFilter.Read($"{Group}---\n{Group}  stickiness: INFINITY\n");

        Assert.Empty(read.Mistakes);
        Assert.Equal([1u, 7u], read.Objects.Select(written => written.Line));
        Assert.Equal(1_000_000, read.Objects[1].Object.Group.Stickiness);
        Assert.Equal(12u, read.Objects[1].FieldLines["spec.stickiness"]);
    }

    [Fact]
    public void Read_WrongValue_NamesLineFieldValueAndWhatWasExpected()
    {
        var read = ReadManifestsFilter.Read($"{Group}  priority: high\n");

        Assert.Empty(read.Objects);
        var mistake = Assert.Single(read.Mistakes);
        Assert.Equal((6u, "spec.priority"), (mistake.Line, mistake.Path));
        Assert.Contains("found 'high'; expected a whole number", mistake.Message, StringComparison.Ordinal);
    }
}
