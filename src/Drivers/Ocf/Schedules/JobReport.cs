using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>Words the record of a scheduled job for the status. Pure.</summary>
internal static class JobReport
{
    private const string Code = "MK-SCHEDULED-JOB";

    /// <summary>So much may the clocks of two hosts differ before a run counts as dated in the future.</summary>
    private static readonly TimeSpan ClockSlack = TimeSpan.FromHours(1);

    public static AttributeChange[] None(string job) => Attributes(job, "", null);

    public static AttributeChange[] Of(string job, JobRecord record, DateTimeOffset now)
    {
        var last = record.Last is not { } run ? "no run yet"
            : $"the run of {Text(run.Began)} on {run.Node} {OutcomeOf(run)}";
        var next = record.Next is { } date ? $"next at {Text(date)}" : "no further date";
        return Attributes(job, $"{last}; {next}", ProblemOf(job, record, now));
    }

    /// <summary>Reports that nothing can be begun.</summary>
    public static AttributeChange[] OfTrouble(string job, string trouble) =>
    [
        ResourceProblem.Attribute(
            job, new(Code, $"{job} cannot be run: {trouble.Split('|')[0]}.", "Its dates are caught up afterwards.")),
    ];

    private static AttributeChange[] Attributes(string job, string detail, ResourceProblem? problem) =>
        [new() { Name = $"detail:{job}", Value = detail }, ResourceProblem.Attribute(job, problem)];

    private static ResourceProblem? ProblemOf(string job, JobRecord record, DateTimeOffset now)
    {
        if (record.Last is not { } run)
        {
            return null;
        }

        var log = $"See 'journalctl -u {JobUnit.NameOf(job)}' on {run.Node}.";
        var again = $"To run it now: mkctl agent run {job} run";
        var began = $"The run of {job} that began at {Text(run.Began)} on {run.Node}";
        return run.Outcome switch
        {
            _ when run.Began > now + ClockSlack => Problem(
                "has a run in the future", $"{began} lies ahead, so no date before it will run.",
                "Correct the clocks, and then write its calendar another way to begin again from now."),
            JobOutcome.Running when record.Next <= now => Problem(
                "is late", $"{began} has not ended, and holds up the date {Text(record.Next.Value)}.", log),
            JobOutcome.Failed => Problem("has failed", $"{began} {run.Reason}.", $"{log} {again}"),
            JobOutcome.CutOff => Problem(
                "was cut off", $"{began} was cut off, and is not repeated.", $"Check what it has done. {log} {again}"),
            _ when record.Missed is { } missed => Problem(
                "has missed a date", $"{job} has missed its dates from {Text(missed)} on, and has had one run for all.",
                $"This ends with its next run. {again}"),
            _ => null,
        };

        ResourceProblem Problem(string what, string message, string remedy) =>
            new(Code, message, remedy) { Headline = $"{job} {what}" };
    }

    private static string OutcomeOf(JobRun run) => run.Outcome switch
    {
        JobOutcome.Running => "is under way",
        JobOutcome.Succeeded => "succeeded",
        JobOutcome.Failed => "failed",
        _ => "was cut off",
    };

    private static string Text(DateTimeOffset time) => $"{time.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC";
}
