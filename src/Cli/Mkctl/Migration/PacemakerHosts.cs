using System.Text;
using System.Xml;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Drills;
using Microkernel.Cli.Failures;

namespace Microkernel.Cli.Migration;

/// <summary>Runs the verbs of pacemaker.sh on hosts, through their drill sidecars.</summary>
/// <param name="session">The command's session.</param>
/// <param name="nodes">The hosts. What concerns the whole of Pacemaker is done on the first.</param>
/// <param name="turn">Number of the command, by which hosts refuse an earlier one; "-" for one that only looks.</param>
internal sealed class PacemakerHosts(CommandSession session, IReadOnlyList<string> nodes, string turn = "-")
{
    private const string SectionMark = "\n--- microkernel ";

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan ReadInterval = TimeSpan.FromSeconds(1);

    private static readonly string Script = ReadScript();

    /// <summary>Returns what each host shows.</summary>
    public async Task<IReadOnlyList<PacemakerHost>> LookAsync(CancellationToken cancellation) =>
    [
        .. nodes.Zip(
            await RunAsync("Looking at the hosts", OnAll("look"), cancellation),
            (node, said) => new PacemakerHost(node, said.Split('\n', StringSplitOptions.RemoveEmptyEntries))),
    ];

    /// <summary>
    /// Returns Pacemaker's state, and whether it has a leader that does nothing; null while it does not answer.
    /// </summary>
    public async Task<(PacemakerState State, bool IsIdle)?> ReadAsync(CancellationToken cancellation)
    {
        var sections = await AskAsync("Reading the CIB", ["read"], cancellation);
        return sections.TryGetValue("cib", out var cib)
            ? (Parse(() => new PacemakerState(
                cib, sections["status"], sections["corosync"], sections["hosts"])), sections["idle"] == "yes")
            : null;
    }

    /// <summary>Waits until Pacemaker is idle and nothing is missing, and returns that state.</summary>
    public async Task<PacemakerState> WaitAsync(Func<PacemakerState, string?> missing, CancellationToken cancellation)
    {
        PacemakerState? state = null;
        await Polling.UntilAsync(session, "Waiting for Pacemaker", ReadInterval, async () =>
        {
            if (await ReadAsync(cancellation) is not var (read, isIdle))
            {
                return $"it does not answer on {nodes[0]}";
            }

            state = read;
            return missing(read) ?? (isIdle ? null : "it is not idle");
        }, cancellation);
        return state!;
    }

    /// <summary>
    /// Returns what Pacemaker would do out of maintenance, and after the loss of a node if one is named.
    /// </summary>
    public async Task<IReadOnlyList<ManagerAction>> PlanAsync(string? lost, CancellationToken cancellation)
    {
        var sections = await AskAsync(
            "Asking Pacemaker's scheduler", lost is null ? ["plan"] : ["plan", lost], cancellation);
        return Parse(() => PacemakerState.ActionsOf(sections["graph"]));
    }

    /// <summary>Sets <c>maintenance-mode</c>.</summary>
    public Task SetMaintenanceAsync(bool on, CancellationToken cancellation) =>
        AskAsync("Setting maintenance-mode", ["maintenance", on ? "true" : "false"], cancellation);

    /// <summary>
    /// Stops Pacemaker on each host, and keeps it and corosync from starting. A host refuses out of maintenance.
    /// </summary>
    public Task StopPacemakerAsync(CancellationToken cancellation) =>
        RunAsync("Stopping Pacemaker", OnAll("stop-pacemaker"), cancellation);

    /// <summary>Stops corosync on each host.</summary>
    public Task StopCorosyncAsync(CancellationToken cancellation) =>
        RunAsync("Stopping corosync", OnAll("stop-corosync"), cancellation);

    /// <summary>Starts both on each host, and enables what was enabled.</summary>
    public Task StartAsync(CancellationToken cancellation) =>
        RunAsync("Starting Pacemaker", OnAll("start"), cancellation);

    /// <summary>
    /// Sets attributes as agents do: in Pacemaker, or through the stand-ins of its tools in this cluster.
    /// </summary>
    public Task SetAsync(IEnumerable<AgentAttribute> attributes, bool inPacemaker, CancellationToken cancellation) =>
        RunAsync(
            "Setting attributes",
            attributes.GroupBy(attribute => attribute.Node.Length > 0 ? attribute.Node : nodes[0])
                .Select(ofNode => (ofNode.Key, (string[])
            [
                inPacemaker ? "set-theirs" : "set-ours", ofNode.Key,
                .. ofNode.SelectMany(one => (string[])[one.Section, one.Name, one.Value]),
            ])),
            cancellation);

    private static string ReadScript()
    {
        using var reader = new StreamReader(typeof(PacemakerHosts).Assembly.GetManifestResourceStream("pacemaker.sh")!);
        return reader.ReadToEnd();
    }

    private T Parse<T>(Func<T> parse)
    {
        try
        {
            return parse();
        }
        catch (XmlException e)
        {
            throw new CommandFailure(ExitCodes.Failed, $"Pacemaker's tools on {nodes[0]} printed no XML: {e.Message}");
        }
    }

    private IEnumerable<(string, string[])> OnAll(string verb) => nodes.Select(node => (node, new[] { verb }));

    private async Task<Dictionary<string, string>> AskAsync(
        string doing, string[] words, CancellationToken cancellation) =>
        (await RunAsync(doing, [(nodes[0], words)], cancellation))[0].Split(SectionMark).Skip(1)
            .Select(section => section.Split('\n', 2))
            .ToDictionary(section => section[0], section => section[1].Trim());

    /// <summary>Runs verbs side by side, and returns what each has printed once all have succeeded.</summary>
    private async Task<IReadOnlyList<string>> RunAsync(
        string doing, IEnumerable<(string Node, string[] Words)> verbs, CancellationToken cancellation)
    {
        var running = new List<(string Node, RemoteCommand Command, List<byte> Output)>();
        foreach (var (node, words) in verbs)
        {
            List<byte> output = [];
            running.Add((node, new RemoteCommand(session, node, output), output));
            await Polling.UntilAsync(
                session, doing, LookInterval,
                () => running[^1].Command.TryStartAsync(
                    ["sh", "-c", Script, "mkctl-migrate", turn, .. words], cancellation),
                cancellation);
        }

        await Polling.UntilAsync(session, doing, LookInterval, async () =>
        {
            foreach (var (_, command, _) in running.Where(one => IsRunning(one.Command)))
            {
                await command.LookAsync(cancellation);
            }

            return running.Where(one => IsRunning(one.Command)).Select(one => $"{one.Node} is not done")
                .FirstOrDefault();
        }, cancellation);
        return
        [
            .. running.Select(one => (one.Node, one.Command, Said: Encoding.UTF8.GetString([.. one.Output])))
                .Select(one => one.Command.ExitCode == 0
                ? one.Said
                : throw new CommandFailure(
                    ExitCodes.Failed,
                    $"{doing} failed on {one.Node}{(one.Command.HasBooted ? ": it has booted." : ".")}",
                    details: one.Said.Split(SectionMark)[0].Split('\n', StringSplitOptions.RemoveEmptyEntries))),
        ];

        static bool IsRunning(RemoteCommand command) => command is { ExitCode: null, HasBooted: false };
    }
}
