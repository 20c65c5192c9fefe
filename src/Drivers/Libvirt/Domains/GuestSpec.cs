using System.Text.RegularExpressions;
using Microkernel.Backups;
using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>The parameters of libvirt:domain, read and checked.</summary>
internal sealed partial class GuestSpec
{
    private const int DevicesMax = 10, CpusMax = 255, VlanMax = 4094;

    private readonly Guid _macSeed;

    /// <exception cref="AgentArgumentException">A parameter is missing or malformed.</exception>
    public GuestSpec(string cluster, string name, AgentParameters parameters)
    {
        Parameters = NextStart.Merge(parameters);
        var reader = new ParameterReader(Parameters, node: "");
        Name = CheckName("resource", name);
        MemoryMiB = AgentSize.ParseMiB(reader.Required("memory")) is <= int.MaxValue and { } size
            ? (int)size
            : throw reader.Wrong("memory", AgentSize.Expected);
        Cpus = reader.Number("cpus", 1, CpusMax) ?? 1;
        AddedDisks = reader.List("added-volumes");
        Disks = [.. reader.List("volumes"), .. AddedDisks];
        if (Disks.Count is 0 or > DevicesMax || Disks.Distinct().Count(NameForm().IsMatch) < Disks.Count)
        {
            throw reader.Wrong("volumes", $"the names of 1 to {DevicesMax} different volumes");
        }

        Id = GuestProcess.Of(cluster, name).Id;
        _macSeed = reader.Text("mac-seed") is { } seed ? GuestProcess.Of(seed, "").Id : Id;
        var cards = CardsIn(reader);
        (Bridges, VlanTags) = (cards.ConvertAll(card => card.Bridge), cards.ConvertAll(card => card.Tag));
        var present = new ParameterReader(parameters, node: "").List("bridges").Select(card => card.Split(':')[0]);
        LastingBridges = [.. Bridges.Intersect(present)];
        MacAddresses = reader.List("mac-addresses");
        if (MacAddresses.Count > 0 && (MacAddresses.Count != Bridges.Count || !MacAddresses.All(MacForm().IsMatch)))
        {
            throw reader.Wrong("mac-addresses", "one unicast address for each bridge, such as 52:54:00:12:34:56");
        }

        Machine = new GuestMachine(reader);
        Devices = new GuestDevices(reader, Machine);
        StateVolume = reader.Text("state-volume");
        if (StateVolume is null ? Machine.HasState : !NameForm().IsMatch(StateVolume) || Disks.Contains(StateVolume))
        {
            throw reader.Wrong("state-volume", "the name of a separate volume for UEFI's variables and the TPM");
        }

        Iso = PathIn(reader, "iso");
        DriversIso = PathIn(reader, "drivers-iso");
        NetworkConfig = CloudInitNetwork.ConfigOf(reader, Bridges.Count == 0 ? null : MacAddressOf(0));
        InstanceId = CheckName("parameters[\"instance-id\"]", reader.Text("instance-id") ?? $"{Id}");
        RestartsWhenSilentFor = reader.Duration("agent-timeout", TimeSpan.FromMinutes(1), TimeSpan.FromDays(1));
        Backups = BackupSchedule.Read(reader);
        BackupSeries = reader.Text("backup-series");
        RestoreTestInterval = reader.Duration("restore-test-interval", TimeSpan.FromHours(1), TimeSpan.FromDays(366));
        Follows = reader.Text("follows");
        IsTrial = reader.Flag("trial") == true;
        CompressesBackups = reader.Flag("backup-compress") == true;
        FreezesForBackups = reader.Flag("backup-freeze") != false;
        ShutdownTimeout = TimeForm().IsMatch(reader.Text("shutdown-timeout") ?? "")
            ? reader.Duration("shutdown-timeout", TimeSpan.FromSeconds(1), TimeSpan.FromHours(12))
            : throw reader.Wrong("shutdown-timeout", "a time in h, m and s, such as 30m");
        StaysOffAfterShutdown = reader.OneOf("on-shutdown", "restart", "stay-off") == "stay-off";
        MigrationRateMiB = reader.Text("migration-rate") is { } rate
            ? AgentSize.ParseMiB(rate) ?? throw reader.Wrong("migration-rate", AgentSize.Expected)
            : null;
        SshKeys = reader.Text("ssh-keys") ?? "";
        UserData = reader.Text("user-data") ?? "#cloud-config\n{}\n";
        IsEmulated = reader.OneOf("accelerator", "kvm", "tcg") == "tcg";
        Host = reader.Text("host") ?? "libvirt";
    }

    public string Name { get; }

    /// <summary>The same on every host and at every start.</summary>
    public Guid Id { get; }

    public GuestProcess Process => new(Name, Id);

    public int MemoryMiB { get; }

    public long Cpus { get; }

    public IReadOnlyList<string> Disks { get; }

    /// <summary>The last of its disks, which it may have been given while it ran.</summary>
    public IReadOnlyList<string> AddedDisks { get; }

    public string? StateVolume { get; }

    public IReadOnlyList<string> Volumes => StateVolume is null ? Disks : [.. Disks, StateVolume];

    public IReadOnlyList<string> Bridges { get; }

    /// <summary>For each bridge, the VLAN to which the host confines the card.</summary>
    public IReadOnlyList<int?> VlanTags { get; }

    /// <summary>Those that it has whether or not it has started since next.bridges was set.</summary>
    public IReadOnlyList<string> LastingBridges { get; }

    /// <summary>Empty when they follow from mac-seed, or else from the <see cref="Id"/>.</summary>
    public IReadOnlyList<string> MacAddresses { get; }

    public string? Iso { get; }

    public string? DriversIso { get; }

    public string SshKeys { get; }

    public string UserData { get; }

    public bool IsEmulated { get; }

    public GuestMachine Machine { get; }

    public GuestDevices Devices { get; }

    /// <summary>For cloud-init; null leaves the network to DHCP.</summary>
    public string? NetworkConfig { get; }

    /// <summary>cloud-init sets a guest up again when this changes.</summary>
    public string InstanceId { get; }

    /// <summary>How long its agent may fail to answer before it counts as failed; null for no limit.</summary>
    public TimeSpan? RestartsWhenSilentFor { get; }

    public BackupSchedule? Backups { get; }

    public string? BackupSeries { get; }

    public TimeSpan? RestoreTestInterval { get; }

    /// <summary>For a standby copy, the path of its original's backups.</summary>
    public string? Follows { get; }

    /// <summary>Whether it was restored only to see that it boots.</summary>
    public bool IsTrial { get; }

    public bool CompressesBackups { get; }

    public bool FreezesForBackups { get; }

    /// <summary>How long it may take to shut down before its power is cut; null for the default.</summary>
    public TimeSpan? ShutdownTimeout { get; }

    public bool StaysOffAfterShutdown { get; }

    /// <summary>Per second; null for no limit.</summary>
    public long? MigrationRateMiB { get; }

    /// <summary>What the next start uses.</summary>
    public AgentParameters Parameters { get; }

    /// <summary>Why the parameters that need no restart are ignored; null if they are not.</summary>
    public string? Mistake { get; private init; }

    public string Host { get; }

    /// <summary>Reads them for an operation. A mistake in one that needs no restart must not cause one.</summary>
    public static GuestSpec ReadLeniently(string cluster, string name, AgentParameters parameters)
    {
        try
        {
            return new(cluster, name, parameters);
        }
        catch (AgentArgumentException e)
        {
            return new(cluster, name, NextStart.WithoutReloadable(parameters)) { Mistake = e.Message };
        }
    }

    public static string? PathIn(ParameterReader reader, string name) =>
        reader.Text(name) is null or ['/', ..] ? reader.Text(name) : throw reader.Wrong(name, "an absolute path");

    public string MacAddressOf(int card) => MacAddresses.ElementAtOrDefault(card)
        ?? $"{card:x}2:{BitConverter.ToString(_macSeed.ToByteArray(), 0, 5).Replace('-', ':')}";

    public static string CheckName(string field, string name) => NameForm().IsMatch(name)
        ? name
        : throw new AgentArgumentException(field, $"got \"{name}\", expected 1 to 40 letters, digits and dashes");

    private static List<(string Bridge, int? Tag)> CardsIn(ParameterReader reader)
    {
        var wrong = reader.Wrong("bridges", $"up to {DevicesMax} bridges, such as br0, or br0:20 for the VLAN 20");
        return reader.List("bridges").Count > DevicesMax ? throw wrong : [.. reader.List("bridges").Select(Read)];

        (string, int?) Read(string card) => card.Split(':') switch
        {
            [var bridge] when InterfaceForm().IsMatch(bridge) => (bridge, null),
            [var bridge, var text] when InterfaceForm().IsMatch(bridge)
                && int.TryParse(text, out var tag) && tag is >= 1 and <= VlanMax => (bridge, tag),
            _ => throw wrong,
        };
    }

    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9-]{0,39}\z")]
    private static partial Regex NameForm();

    /// <summary>The core reads the time too, and knows fewer units.</summary>
    [GeneratedRegex(@"^([0-9]+h)?([0-9]+m)?([0-9]+s)?\z")]
    private static partial Regex TimeForm();

    [GeneratedRegex(@"^[A-Za-z0-9_.-]{1,15}\z")]
    private static partial Regex InterfaceForm();

    [GeneratedRegex(@"^[0-9A-Fa-f][02468ACEace](:[0-9A-Fa-f]{2}){5}\z")]
    private static partial Regex MacForm();
}
