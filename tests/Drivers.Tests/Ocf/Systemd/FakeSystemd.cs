using System.Collections.Concurrent;
using Tmds.DBus.Protocol;

namespace Microkernel.Drivers.Ocf.Tests.Systemd;

/// <summary>
/// Stands in for systemd on a bus, by the rules of org.freedesktop.systemd1(5): jobs are queued and end later, signals
/// are sent only when somebody subscribed, unit files count when they are loaded or all are re-read. What a unit does
/// is in its file, as settings that begin with X.
/// </summary>
internal sealed class FakeSystemd : IPathMethodHandler, IDisposable
{
    private const string Service = "org.freedesktop.systemd1";
    private const string Root = "/org/freedesktop/systemd1";
    private const string Manager = Service + ".Manager";

    private readonly string _folder;
    private readonly DBusConnection _connection;
    private readonly ConcurrentDictionary<string, FakeUnit> _units = new();
    private readonly ConcurrentDictionary<string, byte> _subscribers = new();
    private uint _jobs;

    private FakeSystemd(string folder, string address) =>
        (_folder, _connection) = (folder, new DBusConnection(address));

    public string Path => Root;

    public bool HandlesChildPaths => true;

    /// <summary>How often all unit files were re-read.</summary>
    public int Reloads { get; private set; }

    public bool RefusesReloads { get; set; }

    public static async Task<FakeSystemd> StartAsync(string folder, string address)
    {
        var systemd = new FakeSystemd(folder, address);
        await systemd._connection.ConnectAsync();
        systemd._connection.AddMethodHandler(systemd);
        await systemd._connection.RequestNameAsync(Service);
        return systemd;
    }

    public FakeUnit Unit(string name) => _units.GetOrAdd(name, _ =>
    {
        var unit = new FakeUnit(name, _folder);
        unit.Read();
        return unit;
    });

    /// <summary>Its process dies; systemd starts it again where its file says so.</summary>
    public void Crash(string name) =>
        Unit(name).Active = Unit(name)["Restart"] is "always" or "on-failure" ? "active" : "failed";

    public ValueTask HandleMethodAsync(MethodContext context)
    {
        var request = context.Request;
        var arguments = new List<string>();
        var reader = request.GetBodyReader();
        foreach (var _ in request.SignatureAsString ?? "")
        {
            arguments.Add(reader.ReadString());
        }

        switch (request.MemberAsString)
        {
            case "LoadUnit":
                Answer(context, PathOf(arguments[0]));
                break;
            case "GetAll":
                AnswerProperties(context, Unit(NameOf(request.PathAsString!)));
                break;
            case "Subscribe":
                _subscribers[request.SenderAsString!] = 0;
                Answer(context, null);
                break;
            case "Reload" when RefusesReloads:
                context.ReplyError(Service + ".DiskFull", "Refusing to reload.");
                break;
            case "Reload":
                foreach (var unit in _units.Values)
                {
                    unit.Read();
                }

                Reloads++;
                Answer(context, null);
                break;
            case "StartUnit" or "StopUnit" or "ReloadUnit":
                Queue(context, request.MemberAsString[..^4], Unit(arguments[0]));
                break;
            default:
                context.ReplyUnknownMethodError();
                break;
        }
        return ValueTask.CompletedTask;
    }

    public void Dispose() => _connection.Dispose();

    private void Queue(MethodContext context, string job, FakeUnit unit)
    {
        if (unit.Load == "not-found" && unit.Active == "inactive")
        {
            context.ReplyError(Service + ".NoSuchUnit", $"Unit {unit.Name} not found.");
            return;
        }
        if (unit.Load == "masked" && job == "Start")
        {
            context.ReplyError(Service + ".UnitMasked", $"Unit {unit.Name} is masked.");
            return;
        }
        var id = unit.Job = ++_jobs;
        unit.Jobs++;
        Answer(context, $"{Root}/job/{id}");
        _ = RunAsync(job, unit, id);
    }

    private async Task RunAsync(string job, FakeUnit unit, uint id)
    {
        if (job == "Start" && unit["X-Waits"] == "yes")
        {
            await unit.Held.Task;
        }

        if (unit.Job != id)
        {
            return;
        }

        if (job != "Reload")
        {
            unit.Active = job == "Start" ? "activating" : "deactivating";
        }

        if (unit["X-Hold"] == "yes")
        {
            await unit.Held.Task;
        }

        // Another job has taken its place.
        if (unit.Job != id)
        {
            return;
        }

        var fails = unit["X-Fails"] == job;
        unit.Active = (job, fails) switch
        {
            ("Start", false) => unit["Type"] == "oneshot" ? "inactive" : "active",
            ("Start", true) => "failed",
            ("Stop", false) => unit["X-StopEnds"] == "failed" ? "failed" : "inactive",
            _ => "active",
        };
        unit.Job = 0;
        if (!_subscribers.IsEmpty && unit["X-SignalLost"] != $"{unit.Jobs}")
        {
            _connection.TrySendMessage(Removed(id, unit.Name, fails ? "failed" : "done"));
        }
    }

    private MessageBuffer Removed(uint id, string unit, string result)
    {
        using var writer = _connection.GetMessageWriter();
        writer.WriteSignalHeader(null, Root, Manager, "JobRemoved", "uoss");
        writer.WriteUInt32(id);
        writer.WriteObjectPath($"{Root}/job/{id}");
        writer.WriteString(unit);
        writer.WriteString(result);
        return writer.CreateMessage();
    }

    private static void Answer(MethodContext context, string? path)
    {
        using var writer = context.CreateReplyWriter(path is null ? null : "o");
        if (path is not null)
        {
            writer.WriteObjectPath(path);
        }

        context.Reply(writer.CreateMessage());
    }

    private static void AnswerProperties(MethodContext context, FakeUnit unit)
    {
        unit.Looks++;
        using var writer = context.CreateReplyWriter("a{sv}");
        writer.WriteDictionary(new Dictionary<string, VariantValue>
        {
            ["LoadState"] = unit.Load,
            ["ActiveState"] = unit.Active,
            ["DropInPaths"] = VariantValue.Array(unit.DropIns),
            ["UnitFileState"] = unit["X-FileState"],
            ["Description"] = unit["Description"],
            ["Job"] = VariantValue.Struct(unit.Job, new ObjectPath("/")),
        });
        context.Reply(writer.CreateMessage());
    }

    // Names have letters in them that paths may not have.
    private static string PathOf(string unit) =>
        $"{Root}/unit/_{Convert.ToHexString(System.Text.Encoding.UTF8.GetBytes(unit))}";

    private static string NameOf(string path) =>
        System.Text.Encoding.UTF8.GetString(Convert.FromHexString(path[(path.LastIndexOf('_') + 1)..]));
}
