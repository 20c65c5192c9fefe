using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Iscsi.Sessions;

/// <summary>Logs in and out with open-iscsi.</summary>
internal sealed class Initiator
{
    // iscsiadm(8), "EXIT STATUS"
    private const int DatabaseFailure = 6;
    private const int PduTimeout = 11;
    private const int DriverNotFound = 12;
    private const int SessionExists = 15;
    private const int NoDaemon = 20;
    private const int NoneFound = 21;
    private const int NotAuthorized = 24;

    /// <summary>Folder of its configuration, which all distributions have there.</summary>
    private const string Configuration = "/etc/iscsi";

    /// <summary>A login that is tried several times takes that long before iscsiadm gives up.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    private const int DiscoveryTries = 3, DatabaseTries = 10, DatabasePauseMaxMs = 300;
    private static readonly TimeSpan DiscoveryPause = TimeSpan.FromMilliseconds(500);

    /// <summary>Longest name that open-iscsi takes for an interface.</summary>
    private const int InterfaceNameMax = 60;

    private readonly HostTool _tool;

    private readonly RecordFolder _folder;

    public Initiator(string program = "iscsiadm")
    {
        _tool = new HostTool(program, "open-iscsi", Timeout);
        _folder = new RecordFolder(_tool);
    }

    /// <summary>What is missing for it to work, for people; null when nothing is.</summary>
    public string? Problem => _tool.Problem;

    /// <summary>Name that this host says to targets unless it is told another; null when it has none.</summary>
    public static string? HostName()
    {
        const string Key = "InitiatorName=";
        var path = Path.Combine(Configuration, "initiatorname.iscsi");
        var lines = File.Exists(path) ? File.ReadLines(path) : [];
        return lines.FirstOrDefault(line => line.StartsWith(Key, StringComparison.Ordinal))?[Key.Length..].Trim();
    }

    /// <summary>Logs in at one portal; a session that is there already is kept.</summary>
    /// <exception cref="ResourceActionException">There is no such target, or it does not let us in.</exception>
    public async Task LoginAsync(SessionSpec spec, Portal portal, CancellationToken deadline)
    {
        var database = await _folder.FindAsync(deadline);
        var network = Interface(spec, database);
        var group = await DiscoverAsync(spec, portal, network, database, deadline);
        string[] record = ["-m", "node", "-T", spec.Target, "-p", $"{portal},{group}", "-I", network];
        await RunAsync([.. record, "-o", "new"], deadline);
        RecordFile.Set(
            Path.Combine(database, "nodes", spec.Target, $"{portal.Host},{portal.Port},{group}", network),
            spec.Record);
        await RunAsync([.. record, "--login"], deadline, SessionExists);
    }

    /// <summary>Ends the sessions with a target, and forgets how to log in: no password stays behind.</summary>
    public Task LogoutAsync(string target, CancellationToken deadline) =>
        ForgetAsync(["-m", "node", "-T", target], deadline);

    /// <summary>Ends the session at one portal, and forgets it.</summary>
    public Task LogoutAsync(Session session, CancellationToken deadline) =>
        ForgetAsync(["-m", "node", "-T", session.Target, "-p", $"{session.Portal}"], deadline);

    /// <summary>Looks for new disks and new sizes behind a session.</summary>
    public async Task RescanAsync(Session session, CancellationToken deadline) =>
        await RunAsync(["-m", "session", "-r", $"{session.Id}", "--rescan"], deadline);

    /// <summary>
    /// Asks a portal whether it has the target; gives the number of the portal's group, which a login must name.
    /// </summary>
    private async Task<string> DiscoverAsync(
        SessionSpec spec, Portal portal, string network, string database, CancellationToken deadline)
    {
        string[] record = ["-m", "discoverydb", "-t", "sendtargets", "-p", $"{portal}", "-I", network];
        await RunAsync([.. record, "-o", "new"], deadline);
        // A portal that does not answer is tried again later, not here for minutes.
        var settings = new Dictionary<string, string> { ["discovery.sendtargets.reopen_max"] = "1" };
        if (spec.Discovery is { } user)
        {
            settings["discovery.sendtargets.auth.authmethod"] = "CHAP";
            settings["discovery.sendtargets.auth.username"] = user.Name;
            settings["discovery.sendtargets.auth.password"] = user.Password;
        }
        RecordFile.Set(
            Path.Combine(database, "send_targets", $"{portal.Host},{portal.Port}", "st_config"), settings);
        // A line a target and portal: "10.0.0.1:3260,1 iqn.2026-01.org.example:disk".
        var found = (await AskForTargetsAsync([.. record, "--discover", "-o", "nonpersistent"], deadline)).Split('\n')
            .Select(line => line.Split(' ')).Where(words => words.Length == 2).ToList();
        var offers = found.Where(words => words[1] == spec.Target).ToList();
        var offer = offers.Find(words => words[0].StartsWith($"{portal},", StringComparison.Ordinal))
            ?? offers.FirstOrDefault();
        if (offer is null)
        {
            throw new ResourceActionException(
                $"{portal} has no target {spec.Target}"
                + (found.Count > 0 ? $", but {string.Join(", ", found.Select(words => words[1]).Distinct())}" : ""));
        }

        return offer[0].Split(',')[^1];
    }

    /// <summary>A target that has just been made, or is busy refusing somebody, hangs up on those who ask.</summary>
    private async Task<string> AskForTargetsAsync(string[] arguments, CancellationToken deadline)
    {
        var result = await TryRunAsync(arguments, deadline);
        for (var tries = 1; result.ExitCode == PduTimeout && tries < DiscoveryTries; tries++)
        {
            await Task.Delay(DiscoveryPause, deadline);
            result = await TryRunAsync(arguments, deadline);
        }
        return Output(result, arguments, NoneFound);
    }

    /// <summary>Gives the interface record to go by; another initiator's name needs a record of its own.</summary>
    private static string Interface(SessionSpec spec, string database)
    {
        if (spec.InitiatorName is not { } name || name == HostName())
        {
            return spec.Interface;
        }

        var record = name[^Math.Min(name.Length, InterfaceNameMax)..];
        var path = Path.Combine(database, "ifaces", record);
        if (!File.Exists(path))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            RecordFile.Write(
                path,
                [$"iface.iscsi_ifacename = {record}", "iface.transport_name = tcp", $"iface.initiatorname = {name}"]);
        }
        return record;
    }

    private async Task ForgetAsync(string[] records, CancellationToken deadline)
    {
        await RunAsync([.. records, "--logout"], deadline, NoneFound);
        // A record that stays does not log in by itself, and a stop that fails gets the node fenced.
        await RunAsync([.. records, "-o", "delete"], deadline, NoneFound, DatabaseFailure);
    }

    private async Task<string> RunAsync(string[] arguments, CancellationToken deadline, params int[] alsoWell) =>
        Output(await TryRunAsync(arguments, deadline), arguments, alsoWell);

    /// <summary>
    /// iscsiadm reads all records without a lock, and fails when another run adds or deletes one meanwhile. Runs cannot
    /// take turns: a login may last minutes.
    /// </summary>
    private async Task<ToolResult> TryRunAsync(string[] arguments, CancellationToken deadline)
    {
        var result = await _tool.TryRunAsync(deadline, arguments);
        for (var tries = 1; result.ExitCode == DatabaseFailure && tries < DatabaseTries; tries++)
        {
            await Task.Delay(Random.Shared.Next(DatabasePauseMaxMs), deadline);
            result = await _tool.TryRunAsync(deadline, arguments);
        }

        return result;
    }

    private string Output(ToolResult result, string[] arguments, params int[] alsoWell)
    {
        if (result.ExitCode == 0 || alsoWell.Contains(result.ExitCode))
        {
            return result.StandardOutput;
        }

        throw _tool.Failure(result, arguments, result.ExitCode switch
        {
            DriverNotFound or NoDaemon or NotAuthorized => Outcome.FailedHere,
            _ => Outcome.Failed,
        });
    }
}
