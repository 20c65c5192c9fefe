using Microkernel.Workflows;

namespace Microkernel.Cli.Doctor;

/// <summary>A range of ports on which the other nodes must reach this one.</summary>
/// <param name="First">Its first port.</param>
/// <param name="Last">Its last port.</param>
/// <param name="Service">The service of firewalld that opens it, which the RPM packages bring; null for none.</param>
/// <param name="Protocol">"tcp" or "udp".</param>
internal sealed record NeededPorts(int First, int Last, string? Service = null, string Protocol = "tcp")
{
    /// <summary>Returns the ports that the cluster has chosen for a resource.</summary>
    public static IEnumerable<NeededPorts> Of(V1.Object declared) => declared.Resource?.Agent switch
    {
        "drbd:pool" or "drbd:volume" => [new(17000, 17399, "microkernel-volumes")],
        "libvirt:domain" => [new(7420, 7439, "microkernel-guests")],
        "dlm:controld" => [new(21064, 21064, "microkernel-dlm")],
        _ => PostgresPorts.Of(declared).Select(port => new NeededPorts(port, port)),
    };

    /// <summary>Whether a word of the rules, such as "7400", "7000-8000/tcp" or "1:9/udp", covers it.</summary>
    public bool IsCoveredBy(string word)
    {
        var ranges = word.Replace($"/{Protocol}", "", StringComparison.Ordinal).Split(',');
        return word == Service || ranges.Select(range => range.Split('-', ':')).Any(ends => ends.Length <= 2
            && int.TryParse(ends[0], out var from) && from <= First
            && int.TryParse(ends[^1], out var to) && to >= Last);
    }

    public override string ToString() => First == Last ? $"{First}/{Protocol}" : $"{First}-{Last}/{Protocol}";
}
