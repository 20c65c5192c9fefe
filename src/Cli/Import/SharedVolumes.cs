using Microkernel.Model;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import;

/// <summary>Volume groups that clvmd shared, and that lvmlockd shares now.</summary>
internal static class SharedVolumes
{
    public const string Agent = "dlm:lvmlockd";
    public const string ActivatesAll = "activate-volumes";
    public const string Activator = "ocf:heartbeat:LVM-activate";

    public const string Conversion =
        "dlm:lvmlockd shares volume groups today: convert each once, with `vgchange --lock-type dlm VG`, while nothing uses it";

    /// <summary>
    /// Has resources that activated volumes through clvmd do that through lvmlockd, which their old agent cannot.
    /// </summary>
    public static void ConvertActivators(ImportContext context)
    {
        var daemon = context.Drafts.FirstOrDefault(d => d.Object.Resource is { Agent: Agent } spec
            && spec.Parameters.ContainsKey(ActivatesAll));
        if (daemon is null)
        {
            return;
        }

        foreach (var draft in context.Drafts.Where(d => d.Object.Resource?.Agent is "ocf:heartbeat:LVM" or Activator))
        {
            Convert(draft);
            // A volume that is active on all nodes could not be taken by one.
            daemon.Object.Resource.Parameters.Remove(ActivatesAll);
            context.Say(
                ChangedMeaning, draft.Source, draft.Object.Title(),
                $"{Activator} activates it through lvmlockd; set vg_access_mode if the group was not clustered. Each other "
                    + "clustered group needs such a Resource too",
                draft);
        }
    }

    private static void Convert(ObjectDraft draft)
    {
        var spec = draft.Object.Resource;
        spec.Parameters["vg_access_mode"] = "lvmlockd";
        if (spec.Agent == Activator)
        {
            return;
        }

        draft.Comment("spec.agent", $"was {spec.Agent}");
        spec.Agent = Activator;
        spec.Parameters.Remove("volgrpname", out var group);
        spec.Parameters.Remove("exclusive", out var exclusive);
        spec.Parameters["vgname"] = Path.GetFileName(group ?? "");
        spec.Parameters["activation_mode"] = ClusterConf.Flags.IsYes(exclusive) ? "exclusive" : "shared";
    }
}
