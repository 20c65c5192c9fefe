using System.Text.RegularExpressions;
using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>The parameters that describe a KVM guest's board, CPU and firmware.</summary>
internal sealed partial class GuestMachine
{
    /// <exception cref="AgentArgumentException">One is malformed.</exception>
    public GuestMachine(ParameterReader reader)
    {
        var profile = reader.OneOf("profile", "basic", "linux", "windows") ?? "basic";
        var firmware = reader.OneOf("firmware", "bios", "uefi", "uefi-secure") ?? "bios";
        IsBasic = profile == "basic";
        IsWindows = profile == "windows";
        HasUefi = firmware != "bios";
        HasSecureBoot = firmware == "uefi-secure";
        HasTpm = reader.Flag("tpm") == true;
        MaySleep = reader.Flag("sleep") != false;
        IsPinned = reader.Text("machine") is not null;
        Type = reader.Text("machine") ?? (HasUefi ? "q35" : "pc");
        if (!TypeForm().IsMatch(Type) || (HasSecureBoot && !IsQ35))
        {
            throw reader.Wrong("machine", "a type of QEMU such as pc-i440fx-7.2; with Secure Boot, pc-q35-7.2");
        }

        var cpu = reader.List("cpu-model");
        CpuModel = cpu is [var model, ..] ? model : null;
        Cpu = string.Join(',', cpu);
        var features = cpu.Skip(1).ToLookup(
            feature => feature is ['+' or '-', _, ..]
                ? feature[0]
                : throw reader.Wrong("cpu-model", "a model and added or removed features, as in EPYC,+ibpb,-xsaves"),
            feature => feature[1..]);
        RemovedFeatures = [.. features['-'].Distinct()];
        CpuFeatures = [.. features['+'].Except(RemovedFeatures)];
        GenerationId = reader.Text("generation-id") is not { } generation ? null
            : Guid.TryParse(generation, out var id) ? id
            : throw reader.Wrong("generation-id", "a UUID, as uuidgen prints one");
    }

    /// <summary>Whether it has only the devices of version 0.2.0.</summary>
    public bool IsBasic { get; }

    public bool IsWindows { get; }

    public bool HasUefi { get; }

    public bool HasSecureBoot { get; }

    public bool HasTpm { get; }

    public bool MaySleep { get; }

    /// <summary>Whether it stores something outside of its disks.</summary>
    public bool HasState => HasUefi || HasTpm;

    public string Type { get; }

    public bool IsPinned { get; }

    public bool IsQ35 => Type.Contains("q35", StringComparison.Ordinal);

    public string? CpuModel { get; }

    /// <summary>The model together with its added and removed features.</summary>
    public string Cpu { get; }

    public IReadOnlyList<string> CpuFeatures { get; }

    public IReadOnlyList<string> RemovedFeatures { get; }

    /// <summary>When it changes, the guest knows that its disks were put back to an earlier state.</summary>
    public Guid? GenerationId { get; }

    /// <summary>libvirt's names of the drives for the parameters iso and drivers-iso.</summary>
    public IReadOnlyList<string> Drives => IsQ35 ? ["sdc", "sdd"] : ["hdc", "hdd"];

    [GeneratedRegex(@"^(pc|q35|pc-[a-z0-9.+-]+)\z")]
    private static partial Regex TypeForm();
}
