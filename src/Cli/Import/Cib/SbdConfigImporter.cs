using Microkernel.Import.Sources;
using Microkernel.Model;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>
/// Imports /etc/sysconfig/sbd (sbd(8)): the disks of a fence device that names none itself, and the watchdog.
/// </summary>
internal static class SbdConfigImporter
{
    public const string Agent = "fence_sbd", Disks = "devices";

    public static SourceElement Read(ReadOnlyMemory<byte> content, SourceFile file) =>
        AssignmentReader.Read(content, file.Name, isShell: true);

    /// <summary>Returns disks as fence_sbd takes them: sbd itself has semicolons between them.</summary>
    public static string WithCommas(string disks) =>
        string.Join(
            ',', disks.Split([';', ','], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries));

    public static void Import(SourceElement root, ImportContext context)
    {
        foreach (var (key, setting, unit)
            in new[] { ("SBD_WATCHDOG_DEV", "watchdog", ""), ("SBD_WATCHDOG_TIMEOUT", "watchdog-timeout", "s") })
        {
            if (root.Find(key) is { Value.Length: > 0 } value)
            {
                context.Say(
                    ChangedMeaning, value,
                    $"a setting of each node, in microkerneld.yaml: '{setting}: {value.Value}{unit}'");
            }
        }

        if (root.Find("SBD_DEVICE") is not { Value.Length: > 0 } disks)
        {
            return;
        }

        foreach (var draft in WithoutDisks(context))
        {
            draft.Object.FenceDevice.Parameters[Disks] = WithCommas(disks.Value);
            context.Say(Mapped, disks, $"the disks of {draft.Object.Title()}");
        }
    }

    private static List<ObjectDraft> WithoutDisks(ImportContext context) =>
        [.. context.Drafts.Where(d => d.Object.FenceDevice is { Agent: Agent } device
            && !device.Parameters.ContainsKey(Disks))];
}
