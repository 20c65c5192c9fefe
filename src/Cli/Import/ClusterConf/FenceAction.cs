using Microkernel.Import.Sources;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.ClusterConf;

/// <summary>The action of a fence device, which the cluster chooses by itself.</summary>
internal static class FenceAction
{
    private static readonly string[] Names = ["action", "option"];

    // fence_esxi has its own word, which stays a parameter.
    private static readonly string[] AllNames = [.. Names, "operation"];

    /// <summary>
    /// Takes the action out of the parameters: it would stand against the question after the shot whether the node is
    /// off. Whether power is given back is for the level to say.
    /// </summary>
    public static void Import(SourceElement element, ObjectDraft draft, ImportContext context)
    {
        foreach (var attribute in Names.Select(element.Find).OfType<SourceAttribute>())
        {
            context.Say(
                Mapped,
                attribute,
                Is(element, "off") ? "the FencingLevel leaves the node off"
                    : Is(element, "on") ? "FencingLevel powerOn: when all devices of the level have seen the node off"
                    : "the node is switched off, seen off, and switched on again (FencingLevel powerOn)",
                draft);
        }
    }

    /// <summary>Tells whether an element asks for this action.</summary>
    public static bool Is(SourceElement element, string action) => AllNames.Select(element.Find)
        .Any(a => action.Equals(a?.Value, StringComparison.OrdinalIgnoreCase));

    /// <summary>Tells whether a step leaves the node off, as its device or agent may, too.</summary>
    public static bool IsOff(SourceElement step, ObjectDraft device) =>
        AllNames.Any(n => step.Find(n) is not null) ? Is(step, "off")
            : Is(device.Source, "off") || !FenceAgents.GivesPowerBack(device.Object.FenceDevice.Agent);
}
