using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>A fault of a resource that still runs, such as a lost path, for the problems of the status.</summary>
/// <param name="Code">As <c>MK-PATHS-MISSING</c>; no blanks.</param>
/// <param name="Message">Whole sentences. The status names the node before them. Each change is a write to the store,
/// so leave out what changes all the time.</param>
/// <param name="Remedy">What to do next.</param>
public sealed record ResourceProblem(string Code, string Message, string Remedy)
{
    /// <summary>Whether the service or its data is affected already; otherwise it is a warning.</summary>
    public bool IsCritical { get; init; }

    /// <summary>The problem in a few words, as "r0 lags"; without one the status says that it has a problem.</summary>
    public string? Headline { get; init; }

    /// <summary>Returns the attribute that reports a resource's problem, or withdraws it.</summary>
    /// <param name="resource">Name of the resource.</param>
    /// <param name="problem">Null when it has none, as after its stop.</param>
    public static AttributeChange Attribute(string resource, ResourceProblem? problem) => new()
    {
        Name = $"problem:{resource}",
        Value = problem is null
            ? ""
            : $"{(problem.IsCritical ? "critical" : "warning")} {problem.Code} {problem.Message} | {problem.Remedy}"
                + (problem.Headline is null ? "" : $" | headline: {problem.Headline}"),
    };
}
