using System.Xml.Linq;

namespace Microkernel.Replay.Status;

/// <summary>An operation in a node's history: <c>lrm_rsc_op</c> (Pacemaker Explained 2.1, section 14.3).</summary>
/// <param name="Name">What the agent was called with, as "start".</param>
/// <param name="Code">Its OCF exit code; degraded counts as well.</param>
internal sealed record OperationRecord(string Name, int Code)
{
    /// <summary>OCF exit codes.</summary>
    public const int Success = 0, Error = 1, Unimplemented = 3, NotInstalled = 5, NotConfigured = 6, NotRunning = 7,
        RunningPromoted = 8, FailedPromoted = 9;

    private const int Degraded = 190, DegradedPromoted = 191;

    /// <summary>Gets the exit code that the cluster expected.</summary>
    public int Expected { get; init; }

    public bool Recurs { get; init; }

    public bool IsPending { get; init; }

    public DateTimeOffset? Time { get; init; }

    /// <summary>Gets the element; null for a fault that was injected.</summary>
    public XElement? Source { get; init; }

    /// <summary>Gets the node that a live migration leads to; null for other operations.</summary>
    public string? Target => Source?.Attribute("migrate_target")?.Value;

    private long Call => CibXml.Number(Source?.Text("call-id")) ?? -1;

    /// <summary>Reads the operations of an <c>lrm_resource</c>, the oldest first.</summary>
    public static List<OperationRecord> ReadAll(XElement history)
    {
        var all = history.Elements("lrm_rsc_op").Select(Read).ToList();

        // All results of a recurring monitor have one call-id; where the time does not tell either, the failure counts.
        var ended = all.Where(o => !o.IsPending)
            .OrderBy(o => o.Call).ThenBy(o => o.Time).ThenBy(o => o.Code != o.Expected).ToList();
        return [.. ended, .. all.Where(o => o is { IsPending: true, Recurs: false } && !ended.Exists(o.IsOvertakenBy))];
    }

    private static OperationRecord Read(XElement element)
    {
        var code = (int)(CibXml.Number(element.Text("rc-code")) ?? Error);
        code = code switch { Degraded => Success, DegradedPromoted => RunningPromoted, _ => code };
        return new OperationRecord(element.Text("operation"), code)
        {
            Expected = (int)(KeyOf(element).Expected ?? Success),
            Recurs = CibXml.Number(element.Text("interval")) > 0,
            IsPending = element.Text("op-status") == "-1",
            Time = CibXml.Time(element.Text("last-rc-change")),
            Source = element,
        };
    }

    // ACTION:TRANSITION:EXPECTED:CONTROLLER
    private static (long? Transition, long? Expected, string Controller) KeyOf(XElement element) =>
        element.Text("transition-key").Split(':') is [_, var transition, var expected, var controller]
            ? (CibXml.Number(transition), CibXml.Number(expected), controller) : (null, null, "");

    // What has not ended mostly has no call-id yet; then the transition that ordered it tells its age.
    private bool IsOvertakenBy(OperationRecord ended)
    {
        var (mine, theirs) = (KeyOf(Source!), KeyOf(ended.Source!));
        return Call >= 0 ? ended.Call > Call
            : mine.Controller == theirs.Controller && theirs.Transition > mine.Transition;
    }
}
