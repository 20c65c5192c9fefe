using System.Diagnostics;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Power;

namespace Microkernel.EndToEnd.Comparison.Pair;

/// <summary>A host that takes time to boot, with a slow BMC on the same power supply.</summary>
/// <remarks>The BMC is a host of the lab that runs ipmi_sim(1), so faults of the switch apply to it.</remarks>
internal sealed class PoweredHost(PairSite site, Host host, Host bmc)
{
    /// <summary>Without it, a rebooted host would rejoin before its fence agent has returned.</summary>
    private static readonly TimeSpan BootTime = TimeSpan.FromSeconds(15);

    private Stopwatch? _booting;
    private Stopwatch? _accepted;
    private bool _wasInContact;
    private bool _isFrozen;
    private bool _hasPanicked;
    private int _requestsRead;

    public Host Host => host;

    /// <summary>Gets or sets the time from accepting "off" to cutting the power. "On" takes effect at once.</summary>
    public TimeSpan BmcDelay { get; set; } = TimeSpan.FromSeconds(10);

    public bool IsOn => File.Exists(PowerFile);

    public bool IsRunning => IsOn && _booting is null;

    public bool IsBeingFenced => _accepted is not null;

    private string PowerFile => Path.Combine(bmc.Home, "power");

    private string RequestFile => Path.Combine(bmc.Home, "requests");

    /// <summary>Starts the BMC. It reports the host as on, which the setup of the cluster then boots.</summary>
    public async Task StartBmcAsync(CancellationToken ct)
    {
        var address = site.Lab.Topology.Network(bmc.Spec.Networks[0]).AddressOf(bmc.Spec);
        var configuration = IpmiSimulator.Configuration(host.Spec, address, $"sh {PairSite.Assets}/chassis");
        await File.WriteAllTextAsync(Path.Combine(bmc.Home, "lan.conf"), configuration, ct);
        await File.WriteAllTextAsync(Path.Combine(bmc.Home, "bmc.emu"), IpmiSimulator.Controller, ct);
        await File.WriteAllTextAsync(RequestFile, "", ct);
        await File.WriteAllTextAsync(PowerFile, "", ct);
        new HostService(bmc, "ipmi").Install(
            ["ipmi_sim", "-n", "-c", "/run/host/lan.conf", "-f", "/run/host/bmc.emu", "-s", "/run/tmp"]);
        await bmc.TurnOnAsync(ct);
    }

    /// <summary>Accepts new requests, and carries out what is due.</summary>
    public async Task AdvanceAsync(CancellationToken ct)
    {
        foreach (var request in (await File.ReadAllTextAsync(RequestFile, ct))[_requestsRead..])
        {
            _requestsRead++;
            Accept(isOn: request == '1');
        }

        if (_accepted?.Elapsed >= BmcDelay)
        {
            await TurnOffAsync(ct);
            site.Fencings.Add(new PowerOff(_wasInContact, LeftNoHost: !site.Hosts.Any(each => each.IsRunning)));
        }

        if (_booting?.Elapsed >= BootTime)
        {
            await host.TurnOnAsync(ct);
            _booting = null;
            site.Log($"{host.Name} has booted");
        }
    }

    /// <summary>Begins to boot the host, unless it is on.</summary>
    public void TurnOn()
    {
        if (!IsOn)
        {
            File.WriteAllText(PowerFile, "");
            _booting = Stopwatch.StartNew();
        }
    }

    public Task FreezeAsync(CancellationToken ct)
    {
        _isFrozen = true;
        return SignalAllAsync("STOP", ct);
    }

    public Task PanicAsync(CancellationToken ct)
    {
        _hasPanicked = true;
        return Task.WhenAll(site.Lab.Links.IsolateAsync(host.Name), FreezeAsync(ct));
    }

    /// <summary>Ends a freeze or a panic that no fencing has ended or is about to end.</summary>
    public async Task ReviveAsync(CancellationToken ct)
    {
        if (_hasPanicked && !IsBeingFenced)
        {
            await TurnOffAsync(ct);
            TurnOn();
        }
        else if (_isFrozen && !_hasPanicked)
        {
            _isFrozen = false;
            await SignalAllAsync("CONT", ct);
        }
    }

    public async Task CutSupplyAsync(CancellationToken ct)
    {
        // The BMC goes first, or it could still report the host as off.
        await bmc.Bmc.TurnOffAsync(bmc.Name, ct);
        await TurnOffAsync(ct);
    }

    public Task RestoreSupplyAsync(CancellationToken ct)
    {
        TurnOn();
        return bmc.TurnOnAsync(ct);
    }

    private async Task SignalAllAsync(string signal, CancellationToken ct) =>
        (await host.ExecuteAsync(["sh", "-c", $"kill -{signal} -1"], null, ct)).EnsureSuccess();

    private void Accept(bool isOn)
    {
        site.Log($"the BMC of {host.Name} accepts '{(isOn ? "on" : "off")}'");
        if (isOn)
        {
            TurnOn();
        }
        else if (IsOn && !IsBeingFenced)
        {
            _accepted = Stopwatch.StartNew();
            _wasInContact = !site.HasFault && site.Hosts.All(each => each.IsRunning);
        }
    }

    private async Task TurnOffAsync(CancellationToken ct)
    {
        await host.Bmc.TurnOffAsync(host.Name, ct);
        File.Delete(PowerFile);
        if (_hasPanicked)
        {
            await site.Lab.Links.HealAsync();
        }

        _hasPanicked = false;
        _isFrozen = false;
        _accepted = null;
        _booting = null;
        site.Log($"{host.Name} is off");
    }
}
