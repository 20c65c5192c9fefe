using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Backups;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt.Tests;

public sealed class StoppedGuestTests
{
    private static readonly GuestSpec Guest = GuestDefinitionTests.Guest("volumes", "web");

    private readonly GetFactsResponse _facts = FactsOf(new() { Resource = "web" });

    /// <summary>A guest runs nowhere. Its volume has its name, and is current on n1 and n2.</summary>
    public static GetFactsResponse FactsOf(ExecuteRequest guest) => new()
    {
        Quorate = true,
        Hosts = { Host("n2", guest.Resource), Host("n1", guest.Resource) },
        Resources =
        {
            new ResourceFacts { Name = guest.Resource, Agent = "libvirt:domain", Parameters = { guest.Parameters } },
            new ResourceFacts
            {
                Name = "libvirt",
                States = { ["n1"] = ResourceState.Started, ["n2"] = ResourceState.Started },
            },
        },
    };

    [Fact]
    public void Backup_IsMadeByTheFirstHost() =>
        Assert.Equal(("n1", null), (StoppedGuests.HostOf(Guest, _facts), StoppedGuests.Against(Guest, _facts, "n1")));

    [Fact]
    public void Backup_WhileTheFirstHostsCopyMayBeOld_IsLeftToTheOther()
    {
        _facts.Hosts[1].Attributes.Remove("promotion:web");

        Assert.Equal("n2", StoppedGuests.HostOf(Guest, _facts));
        Assert.Matches("not current", StoppedGuests.Against(Guest, _facts, "n1"));
    }

    [Fact]
    public void Backup_WhileTheOtherHostHasAVolumeOpen_IsRefused()
    {
        _facts.Hosts[0].Attributes["volume:web"] = "8 Primary complete";

        Assert.Matches("open on n2", StoppedGuests.Against(Guest, _facts, "n1"));
    }

    [Fact]
    public void RequestedBackup_GoesToTheHostWithCompleteCopies()
    {
        _facts.Resources[0].Parameters.Add(new Dictionary<string, string> { ["memory"] = "1G", ["volumes"] = "web" });
        _facts.Hosts[1].Attributes["volume:web"] = "8 Secondary partial";

        var order = BackupOrder.For(new() { Guest = "web" }, _facts, "cluster");

        Assert.Equal(("n2", "libvirt", "web"), (order.Node, order.Resource, order.Arguments["guest"]));
    }

    [Fact]
    public void RequestedBackup_OfARunningGuest_GoesToThatGuest()
    {
        _facts.Resources[0].States["n2"] = ResourceState.Started;

        var order = BackupOrder.For(new() { Guest = "web", Directory = "/b" }, _facts, "cluster");

        Assert.Equal(("n2", "web", "/b"), (order.Node, order.Resource, order.Arguments["directory"]));
    }

    [Theory]
    [InlineData(null, 180, 120)]
    [InlineData(10, 180, 10)]
    [InlineData(1800, 1860, 1800)]
    [InlineData(1800, 180, 120)]
    public void Grace_IsWhatTheGuestAsksFor_IfThatLeavesTimeToCutItsPower(int? wanted, int timeout, int grace)
    {
        var asked = wanted is { } seconds ? TimeSpan.FromSeconds(seconds) : (TimeSpan?)null;

        Assert.Equal(grace, new StopBudget(TimeSpan.FromSeconds(timeout), asked, new ManualTime()).Grace.TotalSeconds);
    }

    private static HostFacts Host(string name, string volume) => new()
    {
        Name = name,
        Online = true,
        Attributes = { [$"promotion:{volume}"] = "10000", [$"volume:{volume}"] = "8 Secondary complete" },
    };
}
