using Microkernel.Cli.Output;
using Microkernel.V1;

namespace Microkernel.Cli.CommandLine;

/// <summary>Shows what the cluster says that an accepted request costs.</summary>
internal static class Assessments
{
    public static void Show(CommandSession session, object? answer)
    {
        var assessment = Of(answer) ?? new();
        foreach (var line in assessment.AcceptedRisks.Select(risk => $"forced: {risk}")
            .Concat(assessment.Warnings.Select(warning => $"warning: {warning}")))
        {
            session.Remark(line, Tone.Warning);
        }
    }

    private static Assessment? Of(object? answer) => answer switch
    {
        ApplyResponse one => one.Assessment,
        DeleteResponse one => one.Assessment,
        MoveResponse one => one.Assessment,
        RestartResponse one => one.Assessment,
        SetStandbyResponse one => one.Assessment,
        SetLeaveResponse one => one.Assessment,
        FenceResponse one => one.Assessment,
        RemoveNodeResponse one => one.Assessment,
        GetPlanResponse one => one.Assessment,
        _ => null,
    };
}
