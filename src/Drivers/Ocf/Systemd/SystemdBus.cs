using System.Threading.Channels;
using Tmds.DBus.Protocol;

namespace Microkernel.Drivers.Ocf;

/// <summary>Asks systemd's manager, and gives it jobs (org.freedesktop.systemd1(5)).</summary>
/// <param name="address">The system bus.</param>
/// <remarks>
/// Each call has a connection of its own: one that a restart of the bus or of systemd cut is never met again. What
/// fails throws a <see cref="DBusExceptionBase"/>; that systemd refuses is a <see cref="DBusErrorReplyException"/>.
/// </remarks>
internal sealed class SystemdBus(string address)
{
    private const string Service = "org.freedesktop.systemd1";
    private const string Path = "/org/freedesktop/systemd1";
    private const string Manager = Service + ".Manager";
    private const string Unit = Service + ".Unit";
    private const string Properties = "org.freedesktop.DBus.Properties";

    /// <summary>How long a job is waited for before systemd is asked whether it still has it.</summary>
    private static readonly TimeSpan JobLookInterval = TimeSpan.FromSeconds(1);

    /// <summary>Errors that the bus gives in the place of a systemd that is not on it.</summary>
    private static readonly string[] Absences =
        ["NoReply", "ServiceUnknown", "NameHasNoOwner", "Disconnected", "TimedOut", "Spawn."];

    /// <summary>
    /// Whether a call failed because systemd or the bus is not there, and not because systemd refused it.
    /// </summary>
    public static bool IsAbsence(DBusExceptionBase error) => error is not DBusErrorReplyException reply
        || Absences.Any(name => reply.ErrorName.StartsWith(
            "org.freedesktop.DBus.Error." + name, StringComparison.Ordinal));

    /// <summary>Gets what a unit does now; systemd loads it where it has not.</summary>
    public async Task<UnitState> ReadAsync(string unit, CancellationToken ct)
    {
        using var connection = await ConnectAsync(ct);
        var all = await PropertiesAsync(connection, unit, Unit, ct);
        string Text(string name) => all.TryGetValue(name, out var value) ? value.GetString() : "";
        string[] Texts(string name) => all.TryGetValue(name, out var value) ? value.GetArray<string>() : [];
        return new UnitState(unit, Text("LoadState"), Text("ActiveState"))
        {
            Id = Text("Id"),
            HasJob = JobOf(all) != 0,
            FileState = Text("UnitFileState"),
            Description = Text("Description"),
            DropIns = Texts("DropInPaths"),
            Parts = Texts("ConsistsOf"),
            Sub = Text("SubState"),
            Triggers = Texts("TriggeredBy"),
            Wanted = [.. Texts("Wants"), .. Texts("Requires"), .. Texts("BindsTo")],
            WantedBy = [.. Texts("WantedBy"), .. Texts("RequiredBy"), .. Texts("BoundBy")],
        };
    }

    /// <summary>Gets a unit, and then the units that systemd stops with it.</summary>
    public Task<List<UnitState>> ReadWithPartsAsync(string unit, CancellationToken ct) =>
        ReadWithAsync(unit, one => one.Parts, ct);

    /// <summary>Gets a unit, and then all units that a relation leads to.</summary>
    public async Task<List<UnitState>> ReadWithAsync(
        string unit, Func<UnitState, IEnumerable<string>> related, CancellationToken ct)
    {
        List<UnitState> all = [await ReadAsync(unit, ct)];
        for (var next = 0; next < all.Count; next++)
        {
            foreach (var other in related(all[next]).Where(other => all.All(known => known.Name != other)))
            {
                all.Add(await ReadAsync(other, ct));
            }
        }

        return all;
    }

    /// <summary>Gets how the last run of a service has ended.</summary>
    public async Task<ServiceEnding> ReadEndingAsync(string service, CancellationToken ct)
    {
        using var connection = await ConnectAsync(ct);
        var all = await PropertiesAsync(connection, service, $"{Service}.Service", ct);
        int Number(string name) => all.TryGetValue(name, out var value) ? value.GetInt32() : 0;
        var result = all.TryGetValue("Result", out var word) ? word.GetString() : "";
        return new ServiceEnding(result, Number("ExecMainCode"), Number("ExecMainStatus"));
    }

    /// <summary>Whether a unit is a service that is active only while its process runs.</summary>
    public async Task<bool> IsDaemonAsync(string unit, CancellationToken ct)
    {
        if (System.IO.Path.GetExtension(unit) != UnitFiles.Service)
        {
            return false;
        }

        using var connection = await ConnectAsync(ct);
        var all = await PropertiesAsync(connection, unit, $"{Service}.Service", ct);
        return all.TryGetValue("RemainAfterExit", out var remains) && !remains.GetBool();
    }

    /// <summary>Gets how long systemd gives a unit; nothing for the kinds that run no program.</summary>
    public async Task<UnitTimeouts> ReadTimeoutsAsync(string unit, CancellationToken ct)
    {
        var kind = System.IO.Path.GetExtension(unit) switch
        {
            UnitFiles.Service => "Service",
            ".socket" => "Socket",
            ".mount" => "Mount",
            _ => null,
        };
        if (kind is null)
        {
            return default;
        }

        using var connection = await ConnectAsync(ct);
        var all = await PropertiesAsync(connection, unit, $"{Service}.{kind}", ct);
        ulong Time(string name) =>
            all.TryGetValue(name, out var value) || all.TryGetValue("TimeoutUSec", out value) ? value.GetUInt64() : 0;
        int Commands(params string[] names) =>
            names.Sum(name => all.TryGetValue(name, out var value) ? value.Count : 0);
        return UnitTimeouts.Of(
            Time("TimeoutStartUSec"), Time("TimeoutStopUSec"),
            Commands("ExecStartPre", "ExecStart", "ExecStartPost"),
            Commands("ExecStopPre", "ExecStop", "ExecStopPost"));
    }

    /// <summary>Has systemd do a job with a unit, in place of any other that waits, and waits for its end.</summary>
    /// <param name="method">StartUnit, StopUnit or ReloadUnit.</param>
    /// <param name="unit">Full name of the unit.</param>
    /// <param name="ct">Ends the wait, not the job.</param>
    /// <returns>How it ended: "done", "failed", "dependency", "timeout", "canceled" or "skipped".</returns>
    public Task<string> RunJobAsync(string method, string unit, CancellationToken ct) =>
        RunJobAsync(method, unit, "replace", ct);

    /// <summary>Stops a unit at once, and leaves alone the units that require it.</summary>
    public Task<string> StopAloneAsync(string unit, CancellationToken ct) =>
        RunJobAsync("StopUnit", unit, "ignore-dependencies", ct);

    private async Task<string> RunJobAsync(string method, string unit, string mode, CancellationToken ct)
    {
        using var connection = await ConnectAsync(ct);
        // Before the job is there: it may end before its path is known here.
        var removed = Channel.CreateUnbounded<(string Job, string Result)>();
        using var watch = await connection.WatchSignalAsync(
            Service, Path, Manager, "JobRemoved", ReadRemoved,
            (Notification<(string, string)> notification) =>
            {
                if (notification.HasValue)
                {
                    removed.Writer.TryWrite(notification.Value);
                }
                else
                {
                    removed.Writer.TryComplete();
                }
            },
            ObserverFlags.EmitOnConnectionClosed | ObserverFlags.EmitOnConnectionFailed).AsTask().WaitAsync(ct);
        // Without a subscriber systemd keeps its signals to itself.
        await connection.CallMethodAsync(Call(connection, Path, Manager, "Subscribe")).WaitAsync(ct);
        var job = await connection.CallMethodAsync(
            Call(connection, Path, Manager, method, unit, mode),
            (message, _) => message.GetBodyReader().ReadObjectPathAsString()).WaitAsync(ct);
        for (var isQueued = true; ;)
        {
            while (removed.Reader.TryRead(out var ended))
            {
                if (ended.Job == job)
                {
                    return ended.Result;
                }
            }

            // The signal is lost if the job ends while systemd is off the bus.
            if (!isQueued)
            {
                throw new DBusConnectionClosedException($"systemd was away when {method} of {unit} ended");
            }

            try
            {
                isQueued = await removed.Reader.WaitToReadAsync(ct).AsTask().WaitAsync(JobLookInterval, ct);
            }
            catch (TimeoutException)
            {
                isQueued = job == $"{Path}/job/{JobOf(await PropertiesAsync(connection, unit, Unit, ct))}";
            }
        }
    }

    /// <summary>Reports the state of each unit that changes, until the connection to the bus ends.</summary>
    /// <param name="subscribed">Called when no further signal will be missed.</param>
    /// <param name="changed">Takes the unit and its ActiveState.</param>
    /// <param name="ct">Ends it.</param>
    public async Task FollowAsync(Action subscribed, Action<string, string> changed, CancellationToken ct)
    {
        using var connection = await ConnectAsync(ct);
        var rule = new MatchRule
        {
            Type = MessageType.Signal,
            Sender = Service,
            Interface = Properties,
            Member = "PropertiesChanged",
            Arg0 = Unit,
        };
        using var watch = await connection.AddMatchAsync(
            rule, ReadActive,
            (Notification<(string Unit, string State)> notification) =>
            {
                if (notification is { HasValue: true, Value: (var unit, not "" and var state) })
                {
                    changed(unit, state);
                }
            },
            emitOnCapturedContext: false).AsTask().WaitAsync(ct);
        await connection.CallMethodAsync(Call(connection, Path, Manager, "Subscribe")).WaitAsync(ct);
        subscribed();
        await connection.DisconnectedAsync().WaitAsync(ct);
    }

    /// <summary>Has systemd read its unit files again.</summary>
    public async Task ReloadAsync(CancellationToken ct)
    {
        using var connection = await ConnectAsync(ct);
        await connection.CallMethodAsync(Call(connection, Path, Manager, "Reload")).WaitAsync(ct);
    }

    private static async Task<Dictionary<string, VariantValue>> PropertiesAsync(
        DBusConnection connection, string unit, string @interface, CancellationToken ct)
    {
        var path = await connection.CallMethodAsync(
            Call(connection, Path, Manager, "LoadUnit", unit),
            (message, _) => message.GetBodyReader().ReadObjectPathAsString())
            .WaitAsync(ct);
        return await connection.CallMethodAsync(
            Call(connection, path, Properties, "GetAll", @interface),
            (message, _) => message.GetBodyReader().ReadDictionaryOfStringToVariantValue()).WaitAsync(ct);
    }

    private static uint JobOf(Dictionary<string, VariantValue> unit) =>
        unit.TryGetValue("Job", out var job) ? job.GetItem(0).GetUInt32() : 0;

    private async Task<DBusConnection> ConnectAsync(CancellationToken ct)
    {
        var connection = new DBusConnection(address);
        try
        {
            await connection.ConnectAsync().AsTask().WaitAsync(ct);
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    private static MessageBuffer Call(
        DBusConnection connection, string path, string @interface, string method, params ReadOnlySpan<string> arguments)
    {
        using var writer = connection.GetMessageWriter();
        writer.WriteMethodCallHeader(
            Service, path, @interface, method, arguments.Length == 0 ? null : new string('s', arguments.Length));
        foreach (var argument in arguments)
        {
            writer.WriteString(argument);
        }

        return writer.CreateMessage();
    }

    private static (string Unit, string State) ReadActive(Message message, object? state)
    {
        var reader = message.GetBodyReader();
        reader.ReadString();
        var changed = reader.ReadDictionaryOfStringToVariantValue();
        // In a path, "_2e" stands for the byte 0x2e.
        var unit = Uri.UnescapeDataString(System.IO.Path.GetFileName(message.PathAsString ?? "").Replace('_', '%'));
        return (unit, changed.TryGetValue("ActiveState", out var active) ? active.GetString() : "");
    }

    private static (string Job, string Result) ReadRemoved(Message message, object? state)
    {
        var reader = message.GetBodyReader();
        reader.ReadUInt32();
        var job = reader.ReadObjectPathAsString();
        reader.ReadString();
        return (job, reader.ReadString());
    }
}
