using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>The parameters of libvirt:domain, read and checked.</summary>
internal sealed partial class GuestSpec
{
    private const int DevicesMax = 10, CpusMax = 255;

    /// <exception cref="AgentArgumentException">A parameter is missing or malformed.</exception>
    public GuestSpec(string cluster, string name, AgentParameters parameters)
    {
        var reader = new ParameterReader(parameters, node: "");
        Name = CheckName("resource", name);
        MemoryMiB = AgentSize.ParseMiB(reader.Required("memory")) is <= int.MaxValue and { } size
            ? (int)size
            : throw reader.Wrong("memory", AgentSize.Expected);
        Cpus = reader.Number("cpus", 1, CpusMax) ?? 1;
        Volumes = reader.List("volumes");
        if (Volumes.Count is 0 or > DevicesMax || Volumes.Distinct().Count(NameForm().IsMatch) < Volumes.Count)
        {
            throw reader.Wrong("volumes", $"the names of 1 to {DevicesMax} different volumes");
        }

        Id = new Guid(SHA256.HashData(Encoding.UTF8.GetBytes($"{cluster}/{name}")).AsSpan(0, 16));
        Bridges = reader.List("bridges");
        if (Bridges.Count > DevicesMax || !Bridges.All(InterfaceForm().IsMatch))
        {
            throw reader.Wrong("bridges", $"the names of up to {DevicesMax} bridges");
        }

        MacAddresses = reader.List("mac-addresses");
        if (MacAddresses.Count > 0 && (MacAddresses.Count != Bridges.Count || !MacAddresses.All(MacForm().IsMatch)))
        {
            throw reader.Wrong("mac-addresses", "one unicast address for each bridge, such as 52:54:00:12:34:56");
        }

        Iso = reader.Text("iso") is null or ['/', ..]
            ? reader.Text("iso")
            : throw reader.Wrong("iso", "an absolute path");
        SshKeys = reader.Text("ssh-keys") ?? "";
        UserData = reader.Text("user-data") ?? "#cloud-config\n{}\n";
        IsEmulated = reader.OneOf("accelerator", "kvm", "tcg") == "tcg";
        CpuModel = reader.Text("cpu-model");
        Host = reader.Text("host") ?? "libvirt";
    }

    public string Name { get; }

    /// <summary>The same on every host and at every start, as are the MAC addresses that follow from it.</summary>
    public Guid Id { get; }

    public int MemoryMiB { get; }

    public long Cpus { get; }

    public IReadOnlyList<string> Volumes { get; }

    public IReadOnlyList<string> Bridges { get; }

    /// <summary>Empty when they follow from the <see cref="Id"/>.</summary>
    public IReadOnlyList<string> MacAddresses { get; }

    public string? Iso { get; }

    public string SshKeys { get; }

    public string UserData { get; }

    public bool IsEmulated { get; }

    public string? CpuModel { get; }

    public string Host { get; }

    public static string CheckName(string field, string name) => NameForm().IsMatch(name)
        ? name
        : throw new AgentArgumentException(field, $"got \"{name}\", expected 1 to 40 letters, digits and dashes");

    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9-]{0,39}\z")]
    private static partial Regex NameForm();

    [GeneratedRegex(@"^[A-Za-z0-9_.-]{1,15}\z")]
    private static partial Regex InterfaceForm();

    [GeneratedRegex(@"^[0-9A-Fa-f][02468ACEace](:[0-9A-Fa-f]{2}){5}\z")]
    private static partial Regex MacForm();
}
