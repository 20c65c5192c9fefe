using System.CommandLine;
using System.ComponentModel;
using System.Diagnostics;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;

namespace Microkernel.Cli.Commands;

/// <summary>
/// <c>mkctl restore</c>: begins a new cluster with what a backup holds. The daemon's own program does it, which knows
/// the node's settings; no server is asked.
/// </summary>
internal sealed class RestoreCommand : ClusterCommand
{
    private const string Daemon = "microkerneld";
    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(10);

    private readonly Argument<string> _file = new("FILE") { Description = "The backup." };
    private readonly Option<string> _config = new("--config")
    {
        Description = "The daemon's settings.",
        HelpName = "YAML",
        DefaultValueFactory = _ => "/etc/microkernel/microkerneld.yaml",
    };

    private readonly Option<string?> _token = new("--token")
    {
        Description =
            "Distinguishes the new cluster from the old one, and must be the same on each node. Required if you "
            + "restore the same backup again.",
    };

    private readonly Option<string[]> _members = new("--member")
    {
        Description =
            "A member of the new cluster. Repeat it for each member, identically on each node. Default: the "
            + "members in the backup if nodes have joined or left, and otherwise the initial-cluster setting.",
        HelpName = "NAME=ID@HOST:PORT",
    };

    private readonly Option<string?> _program = new("--microkerneld")
    {
        Description = "Path of microkerneld. Default: next to mkctl, or else on the PATH.",
        HelpName = "PATH",
    };

    /// <summary>Creates the command.</summary>
    public RestoreCommand(CommandEnvironment environment)
        : base("restore", "Create a new cluster from a backup; run on each node, with the daemon stopped.",
            environment)
    {
        Add(_file);
        Add(_config);
        Add(_token);
        Add(_members);
        Add(_program);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl restore /var/backups/vmcluster.mkb", "On each node; then start microkerneld on each."),
        ("mkctl restore last.mkb --member vapp1=1@10.20.1.1:7400",
            "Restores the cluster with the only surviving machine as its member."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var info = new ProcessStartInfo(session.Value(_program) ?? BesideThis() ?? Daemon)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        info.ArgumentList.Add("restore");
        info.ArgumentList.Add(Path.GetFullPath(session.Value(_file)));
        info.ArgumentList.Add("--config");
        info.ArgumentList.Add(session.Value(_config)!);
        if (session.Value(_token) is { } token)
        {
            info.ArgumentList.Add("--token");
            info.ArgumentList.Add(token);
        }

        foreach (var member in session.Value(_members) ?? [])
        {
            info.ArgumentList.Add("--member");
            info.ArgumentList.Add(member);
        }

        using var process = Start(info);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        deadline.CancelAfter(Deadline);
        try
        {
            var output = process.StandardOutput.ReadToEndAsync(deadline.Token);
            var error = process.StandardError.ReadToEndAsync(deadline.Token);
            await process.WaitForExitAsync(deadline.Token);
            if (process.ExitCode != 0)
            {
                throw new CommandFailure(
                    ExitCodes.Failed, (await error).Trim(), "Correct that, and run the command again.");
            }

            var done = await output;
            session.Print(
                StructuredResult.Of(("result", done.Trim())), [session.Value(_file)], () => session.Out.Write(done));
            return ExitCodes.Ok;
        }
        finally
        {
            if (!process.HasExited)
            {
                process.Kill(entireProcessTree: true);
            }
        }
    }

    private static string? BesideThis()
    {
        var path = Path.Combine(AppContext.BaseDirectory, Daemon);
        return File.Exists(path) ? path : null;
    }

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
                "Name the daemon's program with --microkerneld.");
        }
    }
}
