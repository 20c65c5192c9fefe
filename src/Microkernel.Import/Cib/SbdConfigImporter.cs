using Microkernel.Import.Sources;
using Microkernel.Model;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>Imports /etc/sysconfig/sbd (sbd(8)): the disks of a fence device that names none itself.</summary>
internal static class SbdConfigImporter
{
    public const string Agent = "fence_sbd", Disks = "devices";

    public static SourceElement Read(ReadOnlyMemory<byte> content, SourceFile file) =>
        AssignmentReader.Read(content, file.Name, isShell: true);

    /// <summary>Returns disks as fence_sbd takes them: sbd itself has semicolons between them.</summary>
    public static string WithCommas(string disks) =>
        string.Join(',', disks.Split([';', ','], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries));

    public static void Import(SourceElement root, ImportContext context)
    {
        if (root.Find("SBD_DEVICE") is not { Value.Length: > 0 } disks)
        {
            return;
        }

        foreach (var draft in WithoutDisks(context))
        {
            draft.Object.FenceDevice.Parameters[Disks] = WithCommas(disks.Value);
            context.Say(Mapped, disks, $"{draft.Object.Title()} parameter {Disks}");
        }
    }

    /// <summary>Reports the devices that no file has given their disks.</summary>
    public static void ReportMissingDisks(ImportContext context) => WithoutDisks(context).ForEach(draft => context.Say(
        ChangedMeaning, draft.Source, draft.Source.Title,
        $"{Agent} fails without its disks: import /etc/sysconfig/sbd too, or set the parameter {Disks} to its SBD_DEVICE,"
            + " with commas between the disks",
        draft));

    private static List<ObjectDraft> WithoutDisks(ImportContext context) =>
        [.. context.Drafts.Where(d => d.Object.FenceDevice is { Agent: Agent } device && !device.Parameters.ContainsKey(Disks))];
}
