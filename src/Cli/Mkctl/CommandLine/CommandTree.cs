using System.CommandLine;
using Microkernel.Cli.Commands;
using Microkernel.Cli.Commands.Arrays;
using Microkernel.Cli.Commands.Backups;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Commands.Guests;
using Microkernel.Cli.Commands.Members;
using Microkernel.Cli.Commands.Postgres;
using Microkernel.Cli.Commands.Rebalancing;
using Microkernel.Cli.Commands.Security;
using Microkernel.Cli.Commands.Silencing;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Help;
using Microkernel.Cli.Jobs;

namespace Microkernel.Cli.CommandLine;

/// <summary>Puts the commands together.</summary>
internal static class CommandTree
{
    /// <summary>Creates the root with everything below.</summary>
    public static RootCommand Create(CommandEnvironment environment)
    {
        var root = CreateThin(environment);
        LargeCommands.AddTo(root, environment);
        HelpWithExamples.Install(root);
        return root;
    }

    /// <summary>Creates the root with the commands that only parse, call and print.</summary>
    public static RootCommand CreateThin(CommandEnvironment environment)
    {
        var root = new RootCommand("mkctl shows and changes a Microkernel cluster.");
        environment.Options.AddTo(root);
        root.Add(new StatusCommand(environment));
        root.Add(new GetCommand(environment));
        root.Add(new ApplyCommand(environment));
        root.Add(new DeleteCommand(environment));
        AddChanges(root, environment);
        root.Add(new EventsCommand(environment));
        root.Add(new IncidentsCommand(environment));
        root.Add(new AvailabilityCommand(environment));
        root.Add(new MoveCommand(environment));
        root.Add(new RebalanceCommand(environment));
        root.Add(new CancelCommand(environment));
        root.Add(new Command("job", "Jobs: long work that the cluster carries out, such as a patch.")
        {
            new JobListCommand(environment),
            new JobWatchCommand(environment),
            new JobCancelCommand(environment),
        });
        root.Add(new NodeSwitchCommand(NodeSwitch.Standby, environment));
        root.Add(new NodeSwitchCommand(NodeSwitch.Unstandby, environment));
        root.Add(new Command("node", "Nodes: the hosts and their cores.")
        {
            new NodeSwitchCommand(NodeSwitch.Down, environment),
            new NodeSwitchCommand(NodeSwitch.Up, environment),
            new NodePowerOnCommand(environment),
            new NodeIsWatchedCommand(environment),
            new NodePatchCommand(environment),
            new NodeAddCommand(environment),
            new NodeRemoveCommand(environment),
            new NodeReplaceCommand(environment),
            new NodeRenameCommand(environment),
        });
        root.Add(new Command("cluster", "All nodes at once.")
        {
            new ClusterSwitchCommand(stops: true, environment),
            new ClusterSwitchCommand(stops: false, environment),
        });
        root.Add(new FenceCommand(environment));
        root.Add(new RecoverCommand(environment));
        root.Add(new CleanupCommand(environment));
        root.Add(new RefreshCommand(environment));
        root.Add(new DrillCommand(environment));
        root.Add(new PlanCommand(environment));
        root.Add(new Command("driver", "Drivers: the processes that do the work on each node.")
        {
            new DriverListCommand(environment),
            new DriverShowCommand(environment),
            new DriverSwapCommand(environment),
        });
        root.Add(new Command("agent", "Agents: the programs that start, stop and monitor resources, and fence nodes.")
        {
            new AgentListCommand(environment),
            new AgentShowCommand(environment),
            new AgentTestCommand(environment),
            new AgentRunCommand(environment),
        });
        root.Add(new Command("notify", "Notifications: mail, webhooks, SNMP traps and scripts, declared as Alerts.")
        {
            new NotifyTestCommand(environment),
        });
        root.Add(SilenceCommand.Acknowledge(environment));
        root.Add(SilenceCommand.Silence(environment));
        root.Add(new UnsilenceCommand(environment));
        AddStorage(root, environment);
        root.Add(new BackupCommand(environment));
        root.Add(new RestoreCommand(environment));
        AddSecurity(root, environment);
        root.Add(new Command("context", "Saved connections (contexts).")
        {
            new ContextListCommand(environment),
            new ContextUseCommand(environment),
            new ContextAddCommand(environment),
            new ContextDeleteCommand(environment),
        });
        root.Add(new VersionCommand(environment));
        return root;
    }

    private static void AddChanges(RootCommand root, CommandEnvironment environment)
    {
        root.Add(CreateCommand.All(environment));
        root.Add(new SetCommand(environment));
        root.Add(new EditCommand(environment));
        root.Add(new RollbackCommand(environment));
        root.Add(new RenameCommand(environment));
        root.Add(new LabelCommand(environment));
        root.Add(new ResourceSwitchCommand(ResourceSwitch.Enable, environment));
        root.Add(new ResourceSwitchCommand(ResourceSwitch.Disable, environment));
        root.Add(new RestartCommand(environment));
        root.Add(new ReloadCommand(environment));
        root.Add(new BanCommand(environment));
        root.Add(new UnbanCommand(environment));
        root.Add(new ResourceSwitchCommand(ResourceSwitch.Manage, environment));
        root.Add(new ResourceSwitchCommand(ResourceSwitch.Unmanage, environment));
        root.Add(MaintenanceCommand.Create(environment));
    }

    private static void AddStorage(RootCommand root, CommandEnvironment environment)
    {
        root.Add(new Command("pool", "Pools: the space for replicated volumes.")
        {
            new PoolListCommand(environment),
            new PoolGrowCommand(environment),
            new PoolReplaceCommand(environment),
            new PoolResolveCommand(environment),
            new PoolDeleteCommand(environment),
        });
        root.Add(new Command("volume", "Volumes: replicated disks in a pool.")
        {
            new VolumeListCommand(environment),
            new VolumeGrowCommand(environment),
            new VolumeDestroyCommand(environment),
        });
        root.Add(new Command("vm", "Guests on volumes; see also 'mkctl create vm'.")
        {
            new VmListCommand(environment),
            new VmConsoleCommand(environment),
            VmPowerCommand.PowerOff(environment),
            VmPowerCommand.Reset(environment),
            new VmAddDiskCommand(environment),
            new VmDeleteCommand(environment),
        });
        root.Add(DrbdCommand.Create(environment));
        root.Add(new Command("postgres", "Databases under Patroni; see also 'mkctl create postgres'.")
        {
            new PostgresPsqlCommand(environment),
            new PostgresBackupCommand(environment),
            new PostgresRestoreCommand(environment),
            new PostgresAcceptLossCommand(environment),
            new PostgresResetCommand(environment),
            new PostgresDeleteCommand(environment),
        });
        root.Add(new Command("gateway", "Gateways: the cluster's store for Patroni.")
        {
            new GatewayResumeCommand(environment),
        });
        root.Add(ArrayCommand.All(environment));
    }

    private static void AddSecurity(RootCommand root, CommandEnvironment environment)
    {
        root.Add(new LeaveCommand(environment));
        root.Add(new Command("token", "Tokens that let a host join, or a program call the API.")
        {
            new TokenCreateCommand(environment),
            new TokenListCommand(environment),
            new TokenDeleteCommand(environment),
        });
        root.Add(new Command("cert", "Certificates of nodes, people and drivers, and the authority behind them.")
        {
            new CertListCommand(environment),
            new CertIssueCommand(environment),
            new CertRenewCommand(environment),
            new CertRevokeCommand(environment),
            new CertRotateCommand(environment),
        });
        root.Add(new Command("secret", "The key that secrets are encrypted with.")
        {
            new SecretRotateKeyCommand(environment),
        });
        root.Add(new AuditCommand(environment));
    }
}
