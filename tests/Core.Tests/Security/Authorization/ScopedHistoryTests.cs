using Microkernel.Api.Security;
using Microkernel.Manifests;
using Microkernel.V1;

namespace Microkernel.Security.Tests.Authorization;

public sealed class ScopedHistoryTests
{
    private readonly ResourceScope _scope = new("anna", "team=shop", ManifestReader.Read(
        """
        { kind: Resource, metadata: { name: web }, spec: { agent: 'lsb:web' } }
        ---
        { kind: Group, metadata: { name: site, labels: { team: shop } }, spec: { members: [web] } }
        ---
        { kind: Resource, metadata: { name: mail }, spec: { agent: 'lsb:mail' } }
        """).Select(manifest => manifest.Object));

    [Theory]
    [InlineData("{ 'event': { 'about': { 'kind': 'Resource', 'name': 'web' } } }", true)]
    [InlineData("{ 'event': { 'about': { 'kind': 'Resource', 'name': 'mail' } } }", false)]
    [InlineData("{ 'event': { 'about': { 'kind': 'Node', 'name': 'web' } } }", false)]
    [InlineData("{ 'event': {} }", false)]
    [InlineData("{ 'operation': { 'resource': 'web:1' } }", true)]
    [InlineData("{ 'operation': { 'resource': 'mail' } }", false)]
    [InlineData("{ 'change': { 'target': 'Group/site' } }", true)]
    [InlineData("{ 'change': { 'target': 'Resource/web, Resource/mail' } }", false)]
    [InlineData("{ 'change': {} }", false)]
    [InlineData("{ 'plan': {} }", false)]
    public void Record_IsShown_OnlyIfAllThatItIsAboutHasTheLabels(string record, bool isShown) =>
        Assert.Equal(isShown, _scope.Shows(HistoryRecord.Parser.ParseJson(record.Replace('\'', '"'))));

    [Fact]
    public void Incident_OfOthersAlone_IsNotShown() => Assert.Null(_scope.PartOf(Incident("Node", "a", "mail")));

    [Fact]
    public void Incident_OfOwnResourcesAlone_IsShownWhole() =>
        Assert.Equal(Incident("Node", "a", "web"), _scope.PartOf(Incident("Node", "a", "web")));

    [Theory]
    [InlineData("Node", "a", "a failed; web DOWN")]
    [InlineData("Resource", "mail", "an incident concerned web; web DOWN")]
    public void Incident_ThatAlsoHitOthers_DoesNotNameThem(string kind, string name, string words)
    {
        var part = _scope.PartOf(Incident(kind, name, "web", "mail"))!;

        Assert.Equal(words, $"{part.Title}; {part.Effect}");
        Assert.DoesNotContain("mail", part.ToString(), StringComparison.Ordinal);
    }

    private static Notification Incident(string kind, string name, params string[] down) => new()
    {
        About = new() { Kind = kind, Name = name },
        Title = $"{name} failed",
        Effect = string.Join(' ', down),
        Summary = string.Join(' ', down),
        Text = string.Join(' ', down),
        Causes = { new Event { About = new() { Kind = kind, Name = name } } },
        Outages = { down.Select(resource => new Outage { Resource = resource }) },
    };
}
