using System.Net;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Finds the resources that <c>mkctl create volume</c> has declared with a volume.</summary>
/// <remarks>Anybody can choose their names, so each must also do nothing but serve this volume.</remarks>
public sealed class VolumeUsers(IReadOnlyList<V1.Object> all, string volume)
{
    public IEnumerable<string> Names =>
        [.. Files is null ? Array.Empty<string>() : [$"{volume}-files", .. NfsNames()], .. IscsiNames()];

    private string Device => $"/dev/microkernel/{volume}";

    private ResourceSpec? Files => Find("files", "ocf:heartbeat:Filesystem", with: volume) is { } files
        && files.Parameters.GetValueOrDefault("device") == Device
        ? files
        : null;

    private string[] NfsNames()
    {
        if (Find("nfs", VolumeExport.NfsAgent, with: $"{volume}-files") is not { } server
            || server.Parameters.GetValueOrDefault("directory") != Files!.Parameters.GetValueOrDefault("directory"))
        {
            return [];
        }

        return AddressWith($"{volume}-nfs") is { } address
            && server.Parameters.GetValueOrDefault("scope") == $"{address}"
            ? [$"{volume}-nfs", $"{volume}-ip"]
            : [$"{volume}-nfs"];
    }

    private string[] IscsiNames() => AddressWith(volume) is { } address
        && Find("target", "iscsi:target", with: $"{volume}-ip") is { } target
        && target.Parameters.GetValueOrDefault("portals") == $"{new IPEndPoint(address, VolumeExport.IscsiPort)}"
        && target.Parameters.Where(one => one.Key.EndsWith(".device", StringComparison.Ordinal))
            .Select(lun => lun.Value).SequenceEqual([Device])
        ? [$"{volume}-ip", $"{volume}-target"]
        : [];

    private IPAddress? AddressWith(string with) => IPAddress.TryParse(
        Find("ip", "ocf:heartbeat:IPaddr2", with)?.Parameters.GetValueOrDefault("ip"), out var address)
        ? address
        : null;

    private ResourceSpec? Find(string suffix, string agent, string with)
    {
        var name = $"{volume}-{suffix}";
        return all.Any(o => o.Colocation?.Resource == name && o.Colocation.With == with)
            ? all.FirstOrDefault(o => o.Name() == name && o.Resource?.Agent == agent)?.Resource
            : null;
    }
}
