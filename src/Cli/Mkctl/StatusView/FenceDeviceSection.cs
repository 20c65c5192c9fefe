using Microkernel.Cli.Output;
using Microkernel.V1;

namespace Microkernel.Cli.StatusView;

/// <summary>The fence devices and when they last answered.</summary>
internal static class FenceDeviceSection
{
    /// <summary>Writes the section where there is a device.</summary>
    public static void Write(StatusPage page, GetStatusResponse status, bool isWide)
    {
        if (status.FenceDevices.Count == 0)
        {
            return;
        }

        page.WriteTitle("Fence devices");
        var table = new TextTable("NAME", "AGENT", "LAST ANSWER");
        var listed = isWide || status.FenceDevices.Count <= Repetition.NamedMax
            ? [.. status.FenceDevices]
            : status.FenceDevices.Where(device => device.Reason.Length > 0).Take(Repetition.NamedMax).ToList();
        foreach (var device in listed)
        {
            var age = AgeText.Since(device.LastAnswer, status.Time);
            table.Add(
                device.Name, device.Agent,
                age.Length > 0
                    ? new Cell($"{age} ago", device.Reason.Length > 0 ? Tone.Warning : Tone.Good)
                    : new Cell("never", Tone.Warning));
            table.AddNote(Repetition.Unless(status, "FenceDevice", device.Name, device.Reason), Tone.Bad);
        }

        if (table.Count > 0)
        {
            page.WriteTable(table);
        }

        foreach (var alike in status.FenceDevices.Except(listed).GroupBy(device => device.Reason.Length == 0))
        {
            page.WriteText($"{alike.Count()} {(alike.Key ? "answered" : "more did not answer")}: "
                + NameRanges.Of([.. alike.Select(device => device.Name)]));
        }
    }
}
