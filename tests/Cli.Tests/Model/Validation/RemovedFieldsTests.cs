using Microkernel.Manifests;
using Microkernel.Model.Validation;

namespace Microkernel.Model.Tests.Validation;

public class RemovedFieldsTests
{
    private const string Node =
        "kind: Node\nmetadata: {name: a}\nspec: {id: 1, utilization: {cpu: 4}, attributes: {rack: b}}";

    [Fact]
    public void Find_ManifestThatSaysLess_NamesWhatGoes()
    {
        var sentence = RemovedFields.Find(Read(Node),
            Read("kind: Node\nmetadata: {name: a}\nspec: {id: 1, maintenance: true}"))?.Sentence();

        Assert.StartsWith("Node/a: spec.attributes, spec.utilization removed", sentence, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Node)]
    [InlineData(
        "kind: Node\nmetadata: {name: a}\nspec: {id: 1, standby: true, utilization: {cpu: 2}, attributes: {x: y}}")]
    public void Find_EveryFieldStillThere_SaysNothing(string after) =>
        Assert.Null(RemovedFields.Find(Read(Node), Read(after)));

    [Theory]
    [InlineData("role: Member", null)]
    [InlineData("role: Witness", "Node/a: spec.role removed")]
    public void Find_RoleNoLongerSaid_IsNamedUnlessItIsTheDefault(string before, string? told)
    {
        var sentence = RemovedFields.Find(
            Read($"kind: Node\nmetadata: {{name: a}}\nspec: {{id: 1, {before}}}"),
            Read("kind: Node\nmetadata: {name: a}\nspec: {id: 1}"))?.Sentence();

        Assert.Equal(told, sentence?.Split(',')[0]);
    }

    private static V1.Object Read(string text) => ManifestReader.Read(text).Single().Object;
}
