using System.CommandLine;
using Microkernel.Cli.Live;

namespace Microkernel.Cli.CommandLine;

/// <summary>A command that only reads, and can show its result again and again.</summary>
internal abstract class WatchableCommand : ClusterCommand
{
    private readonly Option<bool> _watch = new("--watch", "-w")
    {
        Description =
            "Refresh every second until you press q or Ctrl-C. Without a terminal, print the output whenever it "
            + "changes.",
    };

    /// <summary>Creates the command.</summary>
    protected WatchableCommand(string name, string description, CommandEnvironment environment)
        : base(name, description, environment) => Add(_watch);

    /// <summary>Reads and shows it once, and returns the exit code.</summary>
    protected abstract Task<int> ShowAsync(CommandSession session, CancellationToken cancellation);

    /// <inheritdoc/>
    protected sealed override Task<int> RunAsync(CommandSession session, CancellationToken cancellation) =>
        session.Value(_watch)
            ? LiveView.RunAsync(session, () => ShowAsync(session, cancellation), cancellation)
            : ShowAsync(session, cancellation);
}
