using System.CommandLine;
using System.Diagnostics.CodeAnalysis;
using Microkernel.Cli.Commands;
using Microkernel.Cli.Commands.Backups;
using Microkernel.Cli.Commands.Guests;
using Microkernel.Cli.Commands.History;
using Microkernel.Cli.Commands.Migrate;
using Microkernel.Cli.Commands.Security;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Completion;
using Microkernel.Cli.Explain;
using Microkernel.Cli.Help;

namespace Microkernel.Cli.CommandLine;

/// <summary>
/// The commands that need importers, the scheduler, a web server, the files of a node or the whole tree of commands.
/// The packaged thin program leaves them to the full one.
/// </summary>
internal static class LargeCommands
{
    private const string ThinSwitch = "Microkernel.Cli.IsThin";

    /// <summary>The native compiler keeps the entry point of each assembly, so only a switch drops these.</summary>
    [FeatureSwitchDefinition(ThinSwitch)]
    private static bool IsThin => AppContext.TryGetSwitch(ThinSwitch, out var isThin) && isThin;

    public static void AddTo(RootCommand root, CommandEnvironment environment)
    {
        if (IsThin)
        {
            return;
        }

        root.Add(new ImportCommand(environment));
        root.Add(new ExplainCommand(environment));
        root.Add(new HistoryCommand(environment));
        root.Add(new LogsCommand(environment));
        root.Add(new DiffCommand(environment));
        root.Add(new ReplayCommand(environment));
        root.Add(new WhyCommand(environment));
        root.Add(new SimulateCommand(environment));
        root.Add(new GraphCommand(environment));
        root.Add(new InitCommand(environment));
        root.Add(new JoinCommand(environment));
        root.Add(new ResumeCommand(environment));
        root.Add(new Command("backups", "Schedule and verify backups.")
        {
            new BackupsScheduleCommand(environment),
            new BackupsUnscheduleCommand(environment),
            new BackupsRunCommand(environment),
            new BackupsVerifyCommand(environment),
        });
        root.Add(new DoctorCommand(environment));
        root.Add(new ReportCommand(environment));
        root.Add(new HelpCommand(environment));
        root.Add(new CompletionCommand(environment));
        root.Add(new CompleteCommand(environment));
        root.Add(MigrateStatusCommand.CreateAll(environment));
        root.Add(new Command("export", "Write the configuration in the form of another cluster manager.")
        {
            new ExportCibCommand(environment),
        });
        root.Add(new Command("log", "The consensus log of a stopped node.")
        {
            new LogInspectCommand(environment),
            new LogVerifyCommand(environment),
        });
        Group("node").Add(new NodeUpgradeCommand(environment));
        Group("driver").Add(new DriverVerifyCommand(environment));
        Group("volume").Add(new VolumeBackupsCommand(environment));
        Array.ForEach<Command>(
            [
                new VmAdoptCommand(environment), new VmImportCommand(environment), new VmCloneCommand(environment),
                new VmSnapshotCommand(environment), new VmSnapshotsCommand(environment),
                new VmRollbackCommand(environment), new VmDeleteSnapshotCommand(environment),
                new VmBackupCommand(environment), new VmBackupsCommand(environment), new VmFetchCommand(environment),
                new VmRestoreCommand(environment), new VmRevertCommand(environment),
                new VmTestRestoreCommand(environment), new VmFollowCommand(environment),
                new VmRefreshCommand(environment), new VmTakeOverCommand(environment),
            ],
            Group("vm").Add);

        Command Group(string name) => root.Subcommands.Single(command => command.Name == name);
    }
}
