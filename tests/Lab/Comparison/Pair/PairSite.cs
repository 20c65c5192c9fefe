using System.Diagnostics;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Comparison.Pair;

/// <summary>Two hosts, their BMCs and a client.</summary>
/// <remarks>BMCs act and hosts boot only during the waits of this class, so their state needs no lock.</remarks>
internal sealed class PairSite
{
    /// <summary>Where the hosts find the files of <c>assets/pair</c>.</summary>
    public const string Assets = "/run/lab/pair";

    public const string ServiceAddress = "10.1.4.152", FenceAgent = "/usr/sbin/fence_ipmilan";

    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);
    private readonly Lock _logging = new();

    public PairSite(Lab lab)
    {
        Lab = lab;
        Hosts = [new(this, lab["n1"], lab["bmc1"]), new(this, lab["n2"], lab["bmc2"])];
    }

    public static LabTopology Topology { get; } = new(
        [LabTopology.Demo.Network(LabTopology.FirstRing), LabTopology.Demo.Network(LabTopology.Service)],
        [
            new("n1", 1, [LabTopology.FirstRing, LabTopology.Service]),
            new("n2", 2, [LabTopology.FirstRing, LabTopology.Service]),
            new("bmc1", 201, [LabTopology.FirstRing]) { IsDevice = true },
            new("bmc2", 202, [LabTopology.FirstRing]) { IsDevice = true },
            LabTopology.Demo.Host("client"),
        ]);

    public Lab Lab { get; }

    public IReadOnlyList<PoweredHost> Hosts { get; }

    public List<PowerOff> Fencings { get; } = [];

    public bool HasFault { get; set; }

    /// <summary>Starts the BMCs and the client's host.</summary>
    public Task StartAsync(CancellationToken ct)
    {
        var folder = Directory.CreateDirectory(Path.Combine(Lab.Directory, "shared", "pair")).FullName;
        foreach (var file in Directory.EnumerateFiles(LabPaths.Asset("pair")))
        {
            File.Copy(file, Path.Combine(folder, Path.GetFileName(file)));
        }

        return Task.WhenAll(Hosts.Select(host => host.StartBmcAsync(ct)).Append(Lab["client"].TurnOnAsync(ct)));
    }

    /// <summary>Adds a line to <c>faults.log</c> in the lab's directory.</summary>
    public void Log(string text)
    {
        lock (_logging)
        {
            File.AppendAllText(Path.Combine(Lab.Directory, "faults.log"), $"{DateTime.UtcNow:HH:mm:ss.f} {text}\n");
        }
    }

    /// <summary>Runs the BMCs until a task has ended.</summary>
    public async Task WaitAsync(Task task, CancellationToken ct)
    {
        while (!task.IsCompleted)
        {
            await Task.WhenAny(task, Task.Delay(Step, ct));
            foreach (var host in Hosts)
            {
                await host.AdvanceAsync(ct);
            }
        }

        await task;
    }

    /// <summary>Returns whether a condition begins to hold within two minutes, and then lasts for some time.</summary>
    public async Task<bool> ReachesAsync(Func<Task<bool>> condition, TimeSpan lasting, CancellationToken ct)
    {
        var waited = Stopwatch.StartNew();
        Stopwatch? held = null;
        while (held is not null || waited.Elapsed < Patience)
        {
            var holds = condition();
            await WaitAsync(holds, ct);
            held = await holds ? held ?? Stopwatch.StartNew() : null;
            if (held?.Elapsed >= lasting)
            {
                return true;
            }

            await WaitAsync(Task.Delay(PollInterval, ct), ct);
        }

        return false;
    }

    /// <summary>Returns whether both hosts run, and each reports that both are online.</summary>
    public async Task<bool> IsWholeAsync(IPairSystem system, CancellationToken ct)
    {
        try
        {
            return Hosts.All(host => host.IsRunning && !host.IsBeingFenced)
                && await system.SeesBothAsync(Hosts[0].Host, ct) && await system.SeesBothAsync(Hosts[1].Host, ct);
        }
        catch (Exception e) when (e is CommandFailedException or InvalidOperationException or TimeoutException)
        {
            // The host was fenced meanwhile, or its daemon does not respond.
            return false;
        }
    }

    /// <summary>Waits for a step of the setup.</summary>
    public async Task RequireWholeAsync(IPairSystem system, CancellationToken ct)
    {
        if (!await ReachesAsync(() => IsWholeAsync(system, ct), PollInterval, ct))
        {
            throw new TimeoutException($"The two nodes were not online within {Patience}.");
        }
    }
}
