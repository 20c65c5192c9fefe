using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Dlm;

/// <summary>Runs lvmlockd(8), and with it the volume groups that several nodes use.</summary>
internal sealed class LvmLockdAgent : IResourceAgent
{
    private const string ProcessFile = "/run/lvmlockd.pid";
    private static readonly TimeSpan ChangeTimeout = TimeSpan.FromSeconds(90), LookTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(100);

    private readonly HostTool _daemon = new("lvmlockd", "lvm2-lockd", LookTimeout);
    private readonly HostTool _control = new("lvmlockctl", "lvm2-lockd", ChangeTimeout);
    private readonly HostTool _groups = new("vgchange", "lvm2", ChangeTimeout);
    private readonly HostTool _settings = new("lvmconfig", "lvm2", LookTimeout);

    public static Agent Catalogue { get; } = new()
    {
        Name = "dlm:lvmlockd",
        Summary = "Shares volume groups of LVM between nodes.",
        Description = "Run it as a clone after dlm:controld, and before what uses the volumes. On each node /etc/lvm/lvm.conf must say "
            + "use_lvmlockd = 1. All groups that were made with vgcreate --shared are there when it has started.",
        Actions =
        {
            new AgentAction { Name = "start", Timeout = Duration.FromTimeSpan(ChangeTimeout) },
            new AgentAction { Name = "stop", Timeout = Duration.FromTimeSpan(ChangeTimeout) },
            new AgentAction
            {
                Name = "monitor", Timeout = Duration.FromTimeSpan(LookTimeout), Interval = Duration.FromTimeSpan(TimeSpan.FromSeconds(10)),
            },
        },
    };

    public string Name => Catalogue.Name;

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) => ValueTask.FromResult(Catalogue);

    public async Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        switch (operation.Action)
        {
            case ResourceAction.Start:
                if (!(await _settings.RunAsync(cancellationToken, "global/use_lvmlockd")).Contains("=1", StringComparison.Ordinal))
                    throw new ResourceActionException(Outcome.FailedHere, "LVM does not ask lvmlockd: set use_lvmlockd = 1 in /etc/lvm/lvm.conf");
                if (FindProcess() is null) await _daemon.RunAsync(cancellationToken, "--gl-type", "dlm");
                await _groups.RunAsync(cancellationToken, "--lock-start");
                return new ResourceResult(Outcome.Ok, ResourceState.Started);
            case ResourceAction.Stop:
                if (FindProcess() is { } process)
                {
                    await _groups.RunAsync(cancellationToken, "--lock-stop");
                    // The one that all groups have in common is left.
                    await _control.RunAsync(cancellationToken, "--stop-lockspaces");
                    process.Kill(entireProcessTree: false);
                    while (FindProcess() is not null) await Task.Delay(LookInterval, cancellationToken);
                }
                return new ResourceResult(Outcome.Ok, ResourceState.Stopped);
            case ResourceAction.Monitor:
                return FindProcess() is null
                    ? new ResourceResult(Outcome.NotRunning, ResourceState.Stopped)
                    : new ResourceResult(Outcome.Ok, ResourceState.Started);
            default:
                return new ResourceResult(
                    Outcome.FailedEverywhere, ResourceState.Unspecified, $"{Name} has no action {operation.Action}".ToLowerInvariant());
        }
    }

    private static System.Diagnostics.Process? FindProcess()
    {
        try
        {
            var process = System.Diagnostics.Process.GetProcessById(
                int.Parse(File.ReadAllText(ProcessFile).Trim(), CultureInfo.InvariantCulture));
            return process.ProcessName == "lvmlockd" ? process : null;
        }
        catch (Exception e) when (e is IOException or FormatException or ArgumentException)
        {
            return null;
        }
    }
}
