using Microkernel.V1;

namespace Microkernel.Model.History;

/// <summary>
/// The trace of a tested agent shows every value that its shell handled, in forms that no mask recognizes. Only the
/// administrator who asks for the test may see it.
/// </summary>
public static class AgentTraces
{
    /// <summary>Empties the output in the record of an OCF agent's test.</summary>
    public static void Remove(HistoryRecord? record)
    {
        if (record?.Operation is { Operation: "test" } run && run.Agent.StartsWith("ocf:", StringComparison.Ordinal))
        {
            run.Output = "";
        }
    }
}
