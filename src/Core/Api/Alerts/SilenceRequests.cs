using System.Text.RegularExpressions;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Api.StatusReporting;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Verdicts;
using Microkernel.Notify.V1;
using Microkernel.V1;

namespace Microkernel.Api.Alerts;

/// <summary>Puts silences into the state of the notify drivers, which obey them and remove them.</summary>
internal sealed partial class SilenceRequests(StateWriter writer, StatusBuilder statuses)
{
    private const int SilencesMax = 200, ReasonLengthMax = 200, DaysMax = 30, TriesMax = 10;

    public async Task<SetSilenceResponse> SetAsync(SetSilenceRequest request, string by, CancellationToken ct)
    {
        Validate(request);
        var snapshot = await writer.ReadBarrierAsync(ct);
        if (snapshot.Reports.FirstOrDefault(report => JobVersions.IsPrevious(report.Value.Version)).Key is { } old)
        {
            throw CallErrors.Precondition($"the version on {old} does not know silences: finish the upgrade first");
        }

        var status = await statuses.BuildAsync();
        var pattern = new Silence { Code = request.Code, Object = request.Object, By = by, Reason = request.Reason };
        var added = request.Duration is null
            ? Acknowledgements(pattern, status)
            : [ForATime(pattern, status.Time + request.Duration, snapshot, status)];
        await ChangeAsync(stored => Bounded([.. stored.ExceptBy(added.Select(KeyOf), KeyOf), .. added]), ct);
        return new() { Silences = { added } };
    }

    public async Task<EndSilenceResponse> EndAsync(EndSilenceRequest request, CancellationToken ct)
    {
        var isNamed = Silences.Selector(await statuses.BuildAsync(), request.Object);
        var before = await ChangeAsync(stored => stored.Where(one => !Ends(one)), ct);
        return new() { Silences = { before.Where(Ends) } };

        bool Ends(Silence one) => (request.Code.Length == 0 || one.Code == request.Code) && isNamed(one.Object);
    }

    private static (string Code, string Object) KeyOf(Silence silence) => (silence.Code, silence.Object);

    private static List<Silence> Bounded(List<Silence> all) => all.Count <= SilencesMax
        ? all
        : throw CallErrors.Precondition($"at most {SilencesMax} silences can be in force: end some first");

    private static void Validate(SetSilenceRequest request)
    {
        if (request.Code.Length > 0 && !CodeForm().IsMatch(request.Code))
        {
            throw CallErrors.Invalid("code", request.Code, "the code of a problem, such as MK-DRILL");
        }

        if (request.Duration is not (null or { Seconds: >= 1 and <= DaysMax * 86400, Nanos: >= 0 and < 1_000_000_000 }))
        {
            throw CallErrors.Invalid($"duration: expected one second to {DaysMax} days");
        }

        if (request.Reason.Length > ReasonLengthMax || request.Reason.Any(char.IsControl))
        {
            throw CallErrors.Invalid($"reason: expected one line of at most {ReasonLengthMax} characters");
        }
    }

    private static List<Silence> Acknowledgements(Silence pattern, GetStatusResponse status) =>
        Silences.Matching(status, pattern.Code, pattern.Object)
            .Select(one => new Silence(pattern) { Code = one.Code, Object = one.About.Name, Severity = one.Severity })
            .DistinctBy(KeyOf).ToList() is [_, ..] found
            ? found
            : throw CallErrors.NotFound("the status has no such warning or critical problem");

    private static Silence ForATime(
        Silence pattern, Timestamp until, ClusterSnapshot snapshot, GetStatusResponse status) =>
        snapshot.Objects.Values.Select(one => one.Name()).Concat(status.Problems.Select(one => one.About?.Name))
            .Concat([status.Cluster, ""]).Contains(pattern.Object)
            ? new(pattern) { Until = until, Severity = Severity.Critical }
            : throw CallErrors.NotFound($"no object is named '{pattern.Object}'");

    /// <summary>Returns the silences as they were before.</summary>
    private async Task<IEnumerable<Silence>> ChangeAsync(
        Func<IEnumerable<Silence>, IEnumerable<Silence>> change, CancellationToken ct)
    {
        for (var attempt = 0; attempt < TriesMax; attempt++)
        {
            var snapshot = await writer.ReadBarrierAsync(ct);
            var stored = snapshot.Notifications ?? new NotifyState();
            var next = stored.Clone();
            next.Silences.Clear();
            next.Silences.Add(change(stored.Silences));
            var write = new Transaction().IfUnchanged(ApiTables.Notify, snapshot).Put(ApiTables.Notify, next);
            if (await writer.CommitAndWaitAsync(write, ct) is not null)
            {
                return stored.Silences;
            }
        }

        throw CallErrors.Aborted("the incidents change all the time: try again");
    }

    [GeneratedRegex(@"^[A-Z][A-Z0-9-]{1,63}\z")]
    private static partial Regex CodeForm();
}
