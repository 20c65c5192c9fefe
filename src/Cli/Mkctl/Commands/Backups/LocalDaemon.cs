using System.CommandLine;
using System.ComponentModel;
using System.Diagnostics;
using System.Text;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;

namespace Microkernel.Cli.Commands.Backups;

/// <summary>Runs a command of the daemon's own program, which knows the node's settings and keys.</summary>
internal sealed class LocalDaemon
{
    private const string Daemon = "microkerneld";
    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(10);

    private readonly Option<string> _config = new("--config")
    {
        Description = "The daemon's settings.",
        HelpName = "YAML",
        DefaultValueFactory = _ => "/etc/microkernel/microkerneld.yaml",
    };

    private readonly Option<string?> _program = new("--microkerneld")
    {
        Description = "Path of microkerneld. Default: next to mkctl, or else on the PATH.",
        HelpName = "PATH",
    };

    public void AddTo(Command command)
    {
        command.Add(_config);
        command.Add(_program);
    }

    public string SettingsFile(CommandSession session) => Path.GetFullPath(session.Value(_config)!);

    /// <summary>Returns what it has printed.</summary>
    public async Task<string> RunAsync(
        CommandSession session, IEnumerable<string> arguments, string? passphrase, CancellationToken cancellation)
    {
        var info = new ProcessStartInfo(
            session.Value(_program) ?? Installed() ?? Daemon, [.. arguments, "--config", SettingsFile(session)])
        {
            RedirectStandardInput = passphrase is not null,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        if (passphrase is not null)
        {
            info.ArgumentList.Add("--passphrase-stdin");
        }

        using var process = Start(info);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        deadline.CancelAfter(Deadline);
        try
        {
            var output = process.StandardOutput.ReadToEndAsync(deadline.Token);
            var error = process.StandardError.ReadToEndAsync(deadline.Token);
            if (passphrase is not null)
            {
                // The writer's own encoding follows the locale.
                await process.StandardInput.BaseStream.WriteAsync(Encoding.UTF8.GetBytes(passphrase), deadline.Token);
                process.StandardInput.Close();
            }

            await process.WaitForExitAsync(deadline.Token);
            if (process.ExitCode != 0)
            {
                throw new CommandFailure(
                    ExitCodes.Failed, (await error).Trim(), "Correct that, and run the command again.");
            }

            return await output;
        }
        finally
        {
            if (!process.HasExited)
            {
                process.Kill(entireProcessTree: true);
            }
        }
    }

    /// <summary>The PATH of cron has no /usr/sbin.</summary>
    private static string? Installed() => $"{AppContext.BaseDirectory}:{Environment.GetEnvironmentVariable("PATH")}"
        .Split(':', StringSplitOptions.RemoveEmptyEntries).Append("/usr/sbin")
        .Select(folder => Path.Combine(folder, Daemon)).FirstOrDefault(File.Exists);

    private static Process Start(ProcessStartInfo info)
    {
        try
        {
            return Process.Start(info)!;
        }
        catch (Win32Exception e)
        {
            throw new CommandFailure(
                ExitCodes.Failed, $"{info.FileName} cannot be started: {e.Message}; nothing was done.",
                "Run this on a node, or name the daemon's program with --microkerneld.");
        }
    }
}
