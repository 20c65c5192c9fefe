using System.CommandLine;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd;

/// <summary>Boots the hosts with nothing on them: to try things by hand, and to test the lab itself.</summary>
public static class BootCommand
{
    /// <summary>Line on standard output that says that all hosts are up.</summary>
    public const string UpLine = "up";

    private static readonly MachineSpec UserModeMachine = new(new("DATA", 2048), new("SPARE", 2048))
    {
        IsUserMode = true,
    };

    /// <summary>Creates <c>lab boot</c>.</summary>
    public static Command Create()
    {
        var directory = new Argument<string>("directory") { Description = "Folder for disks, logs and sockets." };
        var systemd = new Option<int>("--systemd") { Description = "Boot so many hosts with systemd instead: 1 to 3." };
        var packages = new Option<string[]>("--package") { Description = "A Debian package for hosts with systemd." };
        var userMode = new Option<bool>("--user-mode")
        {
            Description = "Give each of those a kernel of its own under User-Mode Linux, and two empty disks.",
        };
        var command = new Command("boot", "Boot the hosts without a cluster, until this program ends.")
        {
            directory, systemd, packages, userMode,
        };
        command.SetAction(async (parsed, token) =>
        {
            var options = new LabOptions { Directory = parsed.GetValue(directory)! };
            if (parsed.GetValue(systemd) > 0)
            {
                var machine = parsed.GetValue(userMode) ? UserModeMachine : null;
                options = options with
                {
                    Topology = WithSystemd(parsed.GetValue(systemd), parsed.GetValue(packages)!, machine),
                };
                await SystemdImage.PrepareAsync(options.Topology, token);
            }

            await using var lab = await Lab.StartAsync(options, token);
            await lab.TurnOnAsync(token);
            await Console.Out.WriteLineAsync(UpLine, CancellationToken.None);
            await Task.Delay(Timeout.Infinite, token);
        });
        return command;
    }

    private static LabTopology WithSystemd(int count, string[] packages, MachineSpec? machine)
    {
        if (SystemdImage.Missing() is { } missing)
        {
            throw new InvalidOperationException(missing);
        }

        var hosts = LabTopology.ThreeAlike.Hosts;
        var servers = hosts.SkipLast(1).Take(count)
            .Select(one => one with { HasSystemd = true, Packages = packages, Machine = machine });
        return LabTopology.ThreeAlike with { Hosts = [.. servers, hosts[^1]] };
    }
}
