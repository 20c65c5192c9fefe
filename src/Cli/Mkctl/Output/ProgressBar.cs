namespace Microkernel.Cli.Output;

/// <summary>Draws how far something is, as <c>[########............]</c>.</summary>
internal static class ProgressBar
{
    private const int Width = 20;

    /// <summary>Returns the bar.</summary>
    /// <param name="done">Steps done; more than all count as all.</param>
    /// <param name="total">Steps in all, at least one.</param>
    public static string Of(uint done, uint total)
    {
        var full = (int)(Width * (ulong)Math.Min(done, total) / total);
        return $"[{new string('#', full)}{new string('.', Width - full)}]";
    }
}
