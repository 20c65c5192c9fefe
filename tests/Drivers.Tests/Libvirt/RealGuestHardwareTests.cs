using System.Xml.Linq;
using Microkernel.Driver.V1;
using Microkernel.V1;

namespace Microkernel.Drivers.Libvirt.Tests;

/// <summary>What the real libvirt makes of a guest's hardware.</summary>
public sealed class RealGuestHardwareTests(LibvirtHost host) : IClassFixture<LibvirtHost>
{
    /// <summary>
    /// libvirt's core2duo has vme, which the emulator lacks, as its Icelake-Server has mpx, which Xeons lack. QEMU
    /// calls both usable. Only under KVM does libvirt check a model by default, so this test asks for that.
    /// </summary>
    [Fact]
    public async Task Guest_WithAUsableModelThatLibvirtDefinesMoreStrictly_Starts()
    {
        var guest = await host.StartAsync("cpu", LibvirtHost.Obedient, "machine=pc", "cpu-model=core2duo");
        var definition = XElement.Parse(await host.RunAsync("cat /run/microkernel-guests/cpu/domain.xml"));
        await host.RunAsync("virsh destroy cpu");
        var cpu = definition.Element("cpu")!;

        cpu.SetAttributeValue("check", cpu.Attribute("check")?.Value ?? "partial");
        var answer = await CreateAsync(definition);

        Assert.Matches("created", answer);
        await host.RunAsync("virsh destroy cpu");
        cpu.SetAttributeValue("check", "partial");
        Assert.Matches("does not provide required features", await CreateAsync(definition));
        await host.DoAsync(guest, ResourceAction.Stop);
    }

    [Theory]
    [InlineData("next.cpu-model", "Westmere,+aes,+sse4.2", "")]
    [InlineData("next.cpu-model", "Haswel", "its libvirt knows no CPU model Haswel")]
    [InlineData("next.cpu-model", "Westmere,+md-claer", "its CPU has no feature md-claer")]
    [InlineData("next.cpu-model", "Westmere,-xsaves,-xsavs", "its libvirt knows no CPU feature xsavs")]
    [InlineData("next.bridges", "br9", "it has no bridge br9")]
    public async Task Host_AskedAboutAnEdit_NamesWhatItLacks(string name, string value, string obstacle)
    {
        LibvirtHost.SkipUnlessPossible();
        var request = new DescribeGuestHostRequest
        {
            Guest = "web",
            Parameters = { ["memory"] = "32M", ["volumes"] = "a", ["accelerator"] = "tcg", [name] = value },
        };

        var answer = await host.Guests.DescribeGuestHostAsync(
            request, cancellationToken: TestContext.Current.CancellationToken);

        Assert.Equal(obstacle, answer.Obstacle);
    }

    [Fact]
    public async Task Guest_WithTheCommonModelOfUnequalHosts_StartsWithoutWhatOneLacks()
    {
        LibvirtHost.SkipUnlessPossible();
        var cpu = (await DescribeAsync("qemu64")).Cpu;
        var poorer = cpu.Replace("</cpu>", "<feature policy='disable' name='rdtscp'/></cpu>", StringComparison.Ordinal);

        var model = (await DescribeAsync("qemu64", cpu, poorer)).CommonCpuModel;

        Assert.Equal("", (await DescribeAsync(model)).Obstacle);
        Assert.Matches(
            "has no vme; restart it with next.cpu-model=.*,-vme$",
            (await DescribeAsync(model.Replace(",-vme", "", StringComparison.Ordinal))).Obstacle);
        var guest = await host.StartAsync("common", LibvirtHost.Obedient, "machine=pc", $"cpu-model={model}");
        Assert.Matches("rdtscp=off", await host.RunAsync("pgrep -af guest=[c]ommon"));
        await host.DoAsync(guest, ResourceAction.Stop);
    }

    [Fact]
    public async Task Guest_GetsItsGenerationId()
    {
        var id = Guid.NewGuid();

        var guest = await host.StartAsync("generation", LibvirtHost.Obedient, $"generation-id={id}");

        Assert.Matches($"vmgenid.*{id}", await host.RunAsync("pgrep -af guest=[g]eneration"));
        await host.DoAsync(guest, ResourceAction.Stop);
    }

    [Fact]
    public async Task Guest_WhoseBridgeHasLostItsCable_IsUnreachable_WhateverItsInnerAndFutureBridgesDo()
    {
        LibvirtHost.SkipUnlessPossible();
        await host.RunAsync("""
            ip link add inner up type bridge; ip link add outer up type bridge
            ip link add card up master outer type veth peer name switch; ip link set switch up
            ip link add spare up type bridge; ip link add card2 up master spare type veth peer name unplugged
            """);
        var guest = await host.StartAsync("cable", LibvirtHost.Obedient, "bridges=inner,outer");
        guest.Parameters["next.bridges"] = "inner,outer,spare";
        await host.DoAsync(guest, ResourceAction.Monitor);

        await host.RunAsync("ip link set switch down");

        await host.ReportsAsync("obstacle:cable", "MK-NO-LINK outer has no link");
        await host.DoAsync(guest, ResourceAction.Monitor, 60, "interval=10000");
        await host.ReportsAsync("problem:cable", "critical MK-NO-LINK");
        await host.DoAsync(guest, ResourceAction.Stop);
    }

    [Fact]
    public async Task NewGuest_IsOfferedNoSleep_AndIsNotHungWithoutAnAgent()
    {
        var guest = await host.StartAsync("awake", LibvirtHost.Obedient, "profile=linux", "sleep=false");

        var seen = await host.DoAsync(guest, ResourceAction.Monitor, 60, "interval=10000");

        Assert.Equal((Outcome.Ok, ""), (seen.Outcome, seen.Attributes[0].Value));
        Assert.Matches("disable_s3=1.*disable_s4=1", await host.RunAsync("pgrep -af guest=[a]wake"));
        Assert.Matches("guest_agent.0' state='disconnected'", await host.RunAsync("virsh dumpxml awake"));
        await host.DoAsync(guest, ResourceAction.Stop);
    }

    [Fact]
    public async Task Start_ThatLibvirtRefuses_FailsWithItsWords()
    {
        var guest = await host.DeclareAsync("refused", LibvirtHost.Obedient, "cpu-model=Haswel");

        var started = await host.DoAsync(guest, ResourceAction.Start);

        Assert.Matches("Failed .*Haswel", $"{started.Outcome} {started.Reason}");
    }

    private async Task<DescribeGuestHostResponse> DescribeAsync(string model, params string[] cpus)
    {
        var request = new DescribeGuestHostRequest { Guest = "web", Cpus = { cpus } };
        request.Parameters.Add(new Dictionary<string, string>
        {
            ["memory"] = "32M",
            ["volumes"] = "a",
            ["accelerator"] = "tcg",
            ["machine"] = "pc",
            ["cpu-model"] = model,
        });
        return await host.Guests.DescribeGuestHostAsync(request, null, null, TestContext.Current.CancellationToken);
    }

    private async Task<string> CreateAsync(XElement definition)
    {
        definition.Save(host.PathOf("changed.xml"));
        return await host.RunAsync("virsh create changed.xml 2>&1 || true");
    }
}
