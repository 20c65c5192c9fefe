using Microkernel.Api.Admitting;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.State;

namespace Microkernel.Core.Tests.Api;

public sealed class ResumeRuleTests
{
    [Fact]
    public void Maintenance_EndsWhileARestoredFileDiffers_IsARiskUntilThatFileIsEdited()
    {
        var backup = WithFile(Snapshots.Online("a"), "old")
            .Declare("cluster", one => one.Cluster = new() { Maintenance = true });
        var restored = backup.Write(
            [Tables.History.Put("restored"), Tables.Reports.Put("a", new() { DifferingFiles = { "conf" } })]);

        Assert.True(Assert.Single(Resume(restored)).IsRisk);
        Assert.Empty(Resume(WithFile(restored, "new")));
    }

    private static IEnumerable<Objection> Resume(ClusterSnapshot held) =>
        ResumeRule.Check(held, held.Declare("cluster", one => one.Cluster = new()));

    private static ClusterSnapshot WithFile(ClusterSnapshot snapshot, string text) =>
        snapshot.Declare($"{{ kind: File, metadata: {{ name: conf }}, spec: {{ path: /etc/conf, text: {text} }} }}");
}
