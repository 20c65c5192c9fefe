using System.Text;
using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>Makes the disk that cloud-init's NoCloud data source looks for.</summary>
internal static class CloudInitSeed
{
    /// <summary>Both take the same options. RHEL 10 has only the second.</summary>
    public static readonly string[] Programs = ["genisoimage", "xorrisofs"];

    public static string MetadataOf(GuestSpec guest)
    {
        var keys = guest.SshKeys.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(key => $"\"{string.Concat(key.EnumerateRunes().Select(InYaml))}\"");
        return $"instance-id: \"{guest.InstanceId}\"\nlocal-hostname: \"{guest.Name}\"\n"
            + $"public-keys: [{string.Join(", ", keys)}]\n";
    }

    public static async Task WriteAsync(GuestSpec guest, GuestFiles files, CancellationToken deadline)
    {
        (string Name, string? Text)[] contents =
            [("meta-data", MetadataOf(guest)), ("user-data", guest.UserData), ("network-config", guest.NetworkConfig)];
        var paths = new List<string>();
        foreach (var (name, text) in contents.Where(one => one.Text is not null))
        {
            paths.Add(files.PrivateOf(guest.Name, name));
            await File.WriteAllTextAsync(paths[^1], text, deadline);
        }

        files.Write(files.SeedOf(guest.Name), []);
        var program = Programs.FirstOrDefault(name => ToolEnvironment.Find(name) is not null, Programs[0]);
        await new HostTool(program, "genisoimage or xorriso", TimeSpan.FromMinutes(5)).RunAsync(
            deadline,
            ["-quiet", "-volid", "cidata", "-joliet", "-rock", "-output", files.SeedOf(guest.Name), .. paths]);
    }

    /// <summary>Unlike JSON, YAML does not join two escaped surrogates into one character.</summary>
    private static string InYaml(Rune character) =>
        character.Value is >= ' ' and <= '~' and not ('"' or '\\') ? $"{character}" : $"\\U{character.Value:X8}";
}
