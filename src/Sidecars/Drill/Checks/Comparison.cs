using Microkernel.V1;

namespace Microkernel.Drill.Checks;

/// <summary>How a target falls short.</summary>
/// <param name="Weight">What it means for a failover.</param>
/// <param name="FailsStart">Whether the start would fail.</param>
/// <param name="Message">For people.</param>
/// <param name="Remedy">What to do.</param>
internal sealed record Difference(DrillWeight Weight, bool FailsStart, string Message, string Remedy)
{
    /// <summary>Whether it is a difference of programs, as during an upgrade.</summary>
    public bool IsOfVersion { get; init; }

    /// <summary>The file, port or the like that it is about; each gets one finding.</summary>
    public string Subject { get; init; } = "";
}

/// <summary>
/// Compares what a resource needs on two hosts. The source is the standard: what the resource runs without there, it
/// does not need. Pure.
/// </summary>
/// <param name="source">Where the resource runs.</param>
/// <param name="target">Where it would go.</param>
/// <param name="mayBeProvided">Whether resources would start before it that may bring file systems, devices or
/// interfaces.</param>
internal sealed class Comparison(string source, string target, bool mayBeProvided)
{
    /// <summary>Returns how the target falls short; null where it does not.</summary>
    public Difference? Of(HostRequirement need, HostFact here, HostFact there)
    {
        if (here.Type.Length == 0 || here.Defect.Length > 0 || (mayBeProvided && IsProvided(here, there)))
        {
            return null;
        }

        // Scripts and units also name what they write.
        if (need.StartedBy is not null && !(here.Executable
            || (here.Type == "file" && need.OnSource.Name.StartsWith("/usr/", StringComparison.Ordinal))))
        {
            return null;
        }

        var difference = Lack(need, here, there) ?? Content(need, here, there);
        return need.IsDefault && difference is not null
            ? difference with { Weight = DrillWeight.Warning, FailsStart = false }
            : difference;
    }

    /// <summary>The programs that an agent finds only on the source. None where the agent itself is missing.</summary>
    public static IEnumerable<string> MissingTools(HostFact here, HostFact there) =>
        there.Traits.TryGetValue(Traits.Tools, out var present)
            ? here.Trait(Traits.Tools).Split(',', StringSplitOptions.RemoveEmptyEntries).Except(present.Split(','))
            : [];

    public static bool IsProvided(HostFact here, HostFact there) =>
        here.MountPoint != there.MountPoint || (here.Type is "device" or "interface" && there.Type.Length == 0);

    private Difference? Lack(HostRequirement need, HostFact here, HostFact there)
    {
        var what = Name(need, there);
        // Hosts may be partitioned differently: only a missing or empty directory shows that a mount is missing.
        if (here.MountPoint.Length > there.MountPoint.Length && there.Defect.Length == 0 && here.Type != "device" &&
            (there.Type.Length == 0 || (there.Empty && !here.Empty)))
        {
            return Fails(
                $"{what} needs {here.MountPoint}, which is not mounted there",
                $"Mount it on {target}, or make it a resource.");
        }

        // An address is set on an interface without a link all the same.
        if (there.Defect.Length > 0)
        {
            return Fails(
                $"{what} {there.Defect}", $"Fix that on {target}.") with
            { FailsStart = there.Type != "interface" };
        }

        if (there.Type.Length == 0)
        {
            return Fails($"{what} is missing", need.OnTarget is { Kind: Kind.Image, Arguments: [var engine] }
                ? $"On {target}: {engine} pull {need.OnTarget.Name}."
                : $"Set it up as on {source}. {Ignoring(need)}");
        }

        if (there.Type != here.Type)
        {
            return Fails($"{what} is no {here.Type}", $"Set it up as on {source}.");
        }

        return here.Executable && !there.Executable
            ? Fails($"{what} is not executable", $"On {target}: chmod +x {need.OnTarget.Name}.")
            : null;
    }

    private Difference? Content(HostRequirement need, HostFact here, HostFact there)
    {
        if (Contents.Difference(here, there) is not { } difference || !need.OnSource.Equals(need.OnTarget))
        {
            return null;
        }

        var isProgram = need.Parameter == HostRequirements.Agent || here.Executable;
        return new Difference(
            DrillWeight.Warning, FailsStart: false,
            $"{Name(need, there)} {difference} from that on {source}",
            $"Make them equal. {Ignoring(need)}")
        { IsOfVersion = isProgram };
    }

    private static Difference Fails(string message, string remedy) =>
        new(DrillWeight.Obstacle, FailsStart: true, message, remedy);

    private static string Ignoring(HostRequirement need) =>
        $"If it is meant so, annotate the resource with '{DrillSnapshot.Ignore}: {need.Parameter}'.";

    private static string Name(HostRequirement need, HostFact there) => need.OnTarget.Kind switch
    {
        Kind.User => $"the user {need.OnTarget.Name}",
        Kind.Unit => $"the unit {need.OnTarget.Name}",
        Kind.Image => $"the image {need.OnTarget.Name}",
        Kind.Interface => $"the interface {need.OnTarget.Name}",
        Kind.Address =>
            $"the interface {(there.Interface.Length > 0 ? there.Interface + " " : "")}for {need.OnTarget.Name}",
        _ when need.StartedBy is { } starter => $"{need.OnTarget.Name}, which {starter} starts,",
        _ => need.Parameter == HostRequirements.Agent ? need.OnTarget.Name : $"{need.OnTarget.Name} ({need.Parameter})",
    };
}
