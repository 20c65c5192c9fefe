using System.Globalization;
using System.Text.RegularExpressions;
using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>Finds settings of other programs with which a resource works until a host is lost.</summary>
/// <param name="etc">The host's folder of settings.</param>
internal sealed partial class ForeignSettings(string etc = "/etc")
{
    /// <summary>Time to notice a lost host and fence it, during which DRBD suspends o2cb's heartbeat too.</summary>
    private const int FencingSeconds = 90;

    /// <summary>Returns the harm and its remedy; null for none.</summary>
    public string? Against(CheckedResource resource)
    {
        var given = new ParameterReader(resource.Parameters, node: "");
        return resource.Agent switch
        {
            "ocf:linbit:drbd" => OfDrbd(given.Text("drbdconf") ?? $"{etc}/drbd.conf"),
            "ocf:heartbeat:Filesystem" when given.Text("fstype") == "ocfs2"
                && given.Text("device")?.StartsWith("/dev/drbd", StringComparison.Ordinal) == true => OfO2cb(),
            _ => null,
        };
    }

    private static string Read(string file) => File.Exists(file) ? File.ReadAllText(file) : "";

    private string? OfDrbd(string main)
    {
        var included = Directory.Exists($"{etc}/drbd.d") ? Directory.GetFiles($"{etc}/drbd.d") : [];
        return included.Where(file => Path.GetExtension(file) is ".conf" or ".res").Prepend(main)
            .FirstOrDefault(file => HandlerOfPacemaker().IsMatch(Read(file))) is { } found
            ? $"the handler fence-peer in {found} asks Pacemaker, so DRBD would never promote the survivor. "
                + "Replace it with the line that 'mkctl import' reports for that file"
            : null;
    }

    private string? OfO2cb()
    {
        var file = File.Exists($"{etc}/default/o2cb") ? $"{etc}/default/o2cb" : $"{etc}/sysconfig/o2cb";
        var settings = new Dictionary<string, string>();
        foreach (Match line in Assignment().Matches(Read(file)))
        {
            settings[line.Groups[1].Value] = line.Groups[2].Value;
        }

        var seconds = Math.Min(Number("IDLE_TIMEOUT_MS", 30_000) / 1000, 2 * (Number("HEARTBEAT_THRESHOLD", 31) - 1));
        return settings.GetValueOrDefault("ENABLED") == "true" && seconds < FencingSeconds
            ? $"o2cb would reset the survivor if a fencing takes {seconds} s. Set O2CB_IDLE_TIMEOUT_MS=90000 and "
                + $"O2CB_HEARTBEAT_THRESHOLD=46 in {file}, and restart o2cb"
            : null;

        long Number(string name, long usual) =>
            long.TryParse(settings.GetValueOrDefault(name), CultureInfo.InvariantCulture, out var set) ? set : usual;
    }

    /// <summary>The handler of a cut-over names Pacemaker's script beside ours.</summary>
    [GeneratedRegex(@"^(?!.*microkernel)[^#\n]*(crm|stonith_admin)-fence-peer", RegexOptions.Multiline)]
    private static partial Regex HandlerOfPacemaker();

    [GeneratedRegex("""^\s*O2CB_(\w+)="?(\w*)""", RegexOptions.Multiline)]
    private static partial Regex Assignment();
}
