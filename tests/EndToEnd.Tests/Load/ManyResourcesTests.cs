using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Load;
using Microkernel.EndToEnd.Load.Phases;
using Microkernel.EndToEnd.Load.Subjects;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Load;

/// <summary>The short form of <c>bench/load/run --phases b</c>.</summary>
public sealed class ManyResourcesTests(ITestOutputHelper output) : LabTest
{
    // Only a service that is gone fails a request, not a machine that has much to do.
    private static readonly LoadOptions Options = new()
    {
        Resources = 200,
        AnswerTimeout = Patience,
        Patience = TimeSpan.FromMinutes(10),
        SettleTime = TimeSpan.FromSeconds(5),
    };

    [Fact]
    public async Task Resources_ManyAppliedAtOnce_AllRunAndNothingElseNotices()
    {
        var missing = await LabRequirements.MissingAsync() ?? ClusterPrograms.Missing();
        Assert.SkipWhen(missing is not null, missing ?? "");
        await using var subject = await MicrokernelSubject.StartAsync(hasOwnDisks: false, Cancellation);
        await using var measurement = await Measurement.StartAsync(subject, Options.AnswerTimeout, Cancellation);
        var phases = new LoadPhases(subject, measurement, Options, Cancellation);

        var applied = await phases.ApplyAsync();
        output.WriteLine(ResultTable.Line(applied));
        Assert.True(applied.IsGood, $"{ResultTable.Head}\n{ResultTable.Line(applied)}\nLogs: {subject.Lab.Directory}");
        await subject.WaitForAsync(
            status => status.Resources.Count(one => one.State == RunState.Started) == Options.Resources + 2,
            "all resources started", Options.Patience);

        var deleted = await phases.DeleteAsync();
        output.WriteLine(ResultTable.Line(deleted));
        Assert.True(deleted.IsGood, $"{ResultTable.Head}\n{ResultTable.Line(deleted)}\nLogs: {subject.Lab.Directory}");
        await subject.WaitForAsync(status => status.Resources.Count == 2, "the service alone", Options.Patience);
        subject.Lab.KeepDirectory = false;
    }
}
