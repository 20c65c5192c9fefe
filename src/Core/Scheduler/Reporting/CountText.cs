namespace Microkernel.Scheduling.Reporting;

/// <summary>Words that several reasons share.</summary>
public static class CountText
{
    /// <summary>Says how often, as "once" or "3 times".</summary>
    public static string Times(int count) => count switch
    {
        1 => "once",
        2 => "twice",
        >= Model.Scores.Infinity => "too often",
        _ => $"{count} times",
    };
}
