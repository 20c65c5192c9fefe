using System.CommandLine;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd;

/// <summary>Boots the hosts with nothing on them: to try things by hand, and to test the lab itself.</summary>
public static class BootCommand
{
    /// <summary>Line on standard output that says that all hosts are up.</summary>
    public const string UpLine = "up";

    /// <summary>Creates <c>lab boot</c>.</summary>
    public static Command Create()
    {
        var directory = new Argument<string>("directory") { Description = "Folder for disks, logs and sockets." };
        var systemd = new Option<int>("--systemd") { Description = "Boot so many hosts with systemd instead: 1 to 3." };
        var packages = new Option<string[]>("--package") { Description = "A Debian package for hosts with systemd." };
        var command = new Command("boot", "Boot the hosts without a cluster, until this program ends.")
        {
            directory, systemd, packages,
        };
        command.SetAction(async (parsed, token) =>
        {
            var options = new LabOptions { Directory = parsed.GetValue(directory)! };
            if (parsed.GetValue(systemd) > 0)
            {
                options = options with { Topology = WithSystemd(parsed.GetValue(systemd), parsed.GetValue(packages)!) };
                await SystemdImage.PrepareAsync(options.Topology, token);
            }

            await using var lab = await Lab.StartAsync(options, token);
            await lab.TurnOnAsync(token);
            await Console.Out.WriteLineAsync(UpLine, CancellationToken.None);
            await Task.Delay(Timeout.Infinite, token);
        });
        return command;
    }

    private static LabTopology WithSystemd(int count, string[] packages)
    {
        if (SystemdImage.Missing() is { } missing)
        {
            throw new InvalidOperationException(missing);
        }

        var hosts = LabTopology.ThreeAlike.Hosts;
        var servers = hosts.SkipLast(1).Take(count).Select(one => one with { HasSystemd = true, Packages = packages });
        return LabTopology.ThreeAlike with { Hosts = [.. servers, hosts[^1]] };
    }
}
