using Microkernel.V1;

namespace Microkernel.Model.History;

/// <summary>
/// Withholds what agents have printed. It can contain secrets that no mask knows, such as a password from a file.
/// </summary>
public static class AgentOutputs
{
    /// <summary>Takes the output's place, so that no client says that the agent printed nothing.</summary>
    public const string Notice = "(Only administrators can read the agent's output.)";

    /// <summary>Keeps only the first line of a test's answer, which says how the agent ended.</summary>
    public static string Withhold(string answer) =>
        answer.Split('\n', 2) is [var ending, _] ? $"{ending}\n{Notice}" : answer;

    /// <summary>Changes the record itself.</summary>
    public static void Withhold(HistoryRecord? record)
    {
        if (record?.Operation is { Output.Length: > 0 } run)
        {
            run.Output = Notice;
        }
    }

    /// <summary>Returns a copy if there is output, because callers share a status.</summary>
    public static GetStatusResponse Withhold(GetStatusResponse status)
    {
        var shown = FailuresOf(status).Any() ? status.Clone() : status;
        foreach (var failure in FailuresOf(shown))
        {
            failure.Output = Notice;
        }

        return shown;

        static IEnumerable<ResourceFailure> FailuresOf(GetStatusResponse one) =>
            one.Resources.SelectMany(resource => resource.Failures).Where(failure => failure.Output.Length > 0);
    }
}
