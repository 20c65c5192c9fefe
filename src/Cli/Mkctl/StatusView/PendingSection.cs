using Microkernel.Cli.Output;
using Microkernel.V1;

namespace Microkernel.Cli.StatusView;

/// <summary>What operators asked for and is not so yet.</summary>
internal static class PendingSection
{
    private const int ShownMax = 8;

    /// <summary>Writes the section where something is pending, what has an obstacle first.</summary>
    public static void Write(StatusPage page, GetStatusResponse status, bool isWide)
    {
        if (status.Pending.Count == 0)
        {
            return;
        }

        page.WriteTitle("Pending");
        foreach (var pending in status.Pending.OrderBy(one => one.Obstacle.Length == 0)
            .Take(isWide ? int.MaxValue : ShownMax))
        {
            var age = AgeText.Since(pending.Since, status.Time);
            page.WriteText(
                pending.Message + (age.Length > 0 ? $" (asked {age} ago)" : string.Empty), tone: Tone.Warning);
            if (pending.Obstacle.Length > 0)
            {
                page.WriteText($"held up: {pending.Obstacle}", indent: 4);
            }

            if (pending.Undo.Length > 0)
            {
                page.WriteText($"to take it back: {pending.Undo}", indent: 4, Tone.Faint);
            }
        }

        if (!isWide && status.Pending.Count > ShownMax)
        {
            page.WriteText($"and {status.Pending.Count - ShownMax} more: see -o wide");
        }
    }
}
