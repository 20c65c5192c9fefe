using Microkernel.V1;

namespace Microkernel.Drill.Checks;

/// <summary>Creates the findings of a drill.</summary>
internal static class Finding
{
    public static DrillFinding Of(
        DrillWeight weight, DrillCheck check, string kind, string name, string message, string remedy) => new()
        {
            Weight = weight,
            Check = check,
            About = new ObjectReference { Kind = kind, Name = name },
            Message = message.TrimEnd('.', ' '),
            Remedy = remedy,
        };
}
