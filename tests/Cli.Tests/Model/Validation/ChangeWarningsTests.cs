using Microkernel.Manifests;
using Microkernel.Model.Validation;

namespace Microkernel.Model.Tests.Validation;

public sealed class ChangeWarningsTests
{
    private static readonly V1.Object[] Pair = [.. Host("a"), .. Host("b")];

    [Fact]
    public void TwoNodes_AreWarnedOfByTheChangeThatCausesItOnly()
    {
        static bool IsOfPower(V1.FieldWarning one) => one.Message.Contains("loss of power", StringComparison.Ordinal);

        Assert.Contains(Warnings.OfChange(Pair[..^1], Pair, Pair[^1..]), IsOfPower);
        Assert.DoesNotContain(Warnings.OfChange(Pair, Pair, Pair[..1]), IsOfPower);
    }

    [Theory]
    [InlineData("""template: '{"text": {{text}} }'""", true)]
    [InlineData("""template: '{"text": "{{text}}"}'""", false)]
    [InlineData("template: '{{text}}', headers: { content-type: text/plain }", false)]
    public void Template_ThatCannotGiveItsJson_IsWarnedOfEachTimeItIsApplied(string fields, bool warns)
    {
        V1.Object[] alert = [Read("Alert", "chat", $"webhook: {{ url: 'https://chat.invalid', {fields} }}")];

        Assert.Equal(warns, Warnings.OfChange(alert, alert, alert).Any());
    }

    private static V1.Object[] Host(string name) =>
    [
        Read("Node", name, ""), Read("FenceDevice", name, "agent: fence_ipmilan"),
        Read("FencingLevel", name, $"node: {name}, devices: [{{ device: {name} }}]"),
    ];

    private static V1.Object Read(string kind, string name, string spec) =>
        ManifestReader.Read($"kind: {kind}\nmetadata: {{ name: {name} }}\nspec: {{ {spec} }}")[0].Object;
}
