using System.Text.Encodings.Web;
using System.Text.Json;
using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>Makes the disk that cloud-init's NoCloud data source looks for.</summary>
internal static class CloudInitSeed
{
    private static readonly HostTool Genisoimage = new("genisoimage", "genisoimage", TimeSpan.FromMinutes(5));

    /// <summary>The instance id never changes, so cloud-init sets a guest up only once.</summary>
    public static string MetadataOf(GuestSpec guest)
    {
        var keys = guest.SshKeys.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(key => $"\"{JsonEncodedText.Encode(key, JavaScriptEncoder.UnsafeRelaxedJsonEscaping)}\"");
        return $"instance-id: {guest.Id}\nlocal-hostname: \"{guest.Name}\"\npublic-keys: [{string.Join(", ", keys)}]\n";
    }

    public static async Task WriteAsync(GuestSpec guest, GuestFiles files, CancellationToken deadline)
    {
        var metadata = files.PrivateOf(guest.Name, "meta-data");
        var userData = files.PrivateOf(guest.Name, "user-data");
        await File.WriteAllTextAsync(metadata, MetadataOf(guest), deadline);
        await File.WriteAllTextAsync(userData, guest.UserData, deadline);
        files.Write(files.SeedOf(guest.Name), []);
        await Genisoimage.RunAsync(
            deadline, "-quiet", "-volid", "cidata", "-joliet", "-rock", "-output", files.SeedOf(guest.Name), metadata,
            userData);
    }
}
