using System.Net.Sockets;
using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;
using Microkernel.Drivers.Libvirt.Migration;
using Microsoft.Extensions.Logging.Abstractions;

namespace Microkernel.Drivers.Libvirt.Tests;

/// <summary>The moments of a migration, after each of which a test can break it off.</summary>
public enum MigrationStep
{
    /// <summary>Both hosts are primaries, and libvirt has done nothing yet.</summary>
    Shared,

    /// <summary>The destination has a QEMU process, which receives the memory.</summary>
    Copying,

    /// <summary>The source is paused, and all memory has been sent.</summary>
    Sent,

    /// <summary>The destination's libvirt has completed its part, and its answer is on the way.</summary>
    Finished,

    /// <summary>The source's process has ended.</summary>
    Confirmed,
}

/// <summary>
/// A host with the driver's real migration code, and with models of libvirt and of the DRBD driver's hooks.
/// </summary>
/// <remarks>
/// libvirt's model follows the phases in its qemu_migration.c, but never ends a destination's process by itself: the
/// real one does so only before the Finish phase, and only while it runs.
/// </remarks>
internal sealed class ModelHost : IHypervisor, IDisposable
{
    public const string Running = "running", Migrating = "paused (migrating)", Paused = "paused (user)";

    private readonly string _folder;
    private readonly Socket _libvirt = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private volatile string? _state;

    public ModelHost(string root, string name, string peer)
    {
        _folder = Directory.CreateDirectory(Path.Combine(root, name)).FullName;
        Files = new GuestFiles(_folder);
        Volumes = new VolumeHooks(_folder);
        _libvirt.Bind(new UnixDomainSocketEndPoint(Socket));
        _libvirt.Listen();
        foreach (var volume in (string[])["a", "b"])
        {
            // DRBD passes allow-two-primaries on to the peer, so both hosts have one file for it.
            File.WriteAllText(PathOf($"{volume}.hook"), $$"""
                set -e; cd {{_folder}}; exec 9>../lock; flock 9
                forbid() { [ ! -e {{volume}}.open ] || [ ! -e ../{{peer}}/{{volume}}.open ] || exit 1
                    rm -f ../{{volume}}.allowed {{volume}}.shared; }
                case $1 in
                share) [ ! -e {{volume}}.refuses ]; touch {{volume}}.shared ../{{volume}}.allowed {{volume}}.open;;
                open) forbid; [ ! -e ../{{peer}}/{{volume}}.open ]; touch {{volume}}.open;;
                close) [ ! -e qemu ]; rm -f {{volume}}.open; forbid;;
                esac
                """);
        }
    }

    public GuestFiles Files { get; private set; }

    public VolumeHooks Volumes { get; }

    public MigrationRecovery Recovery => new(Files.Migrations, Volumes, this);

    public string Socket => PathOf("libvirt");

    public ModelHost Peer { get; set; } = null!;

    public Func<MigrationStep, Task> After { get; set; } = _ => Task.CompletedTask;

    public bool IsLibvirtDown { get; set; }

    /// <summary>Whether libvirt fails to end the source's process, which it does not report.</summary>
    public bool KeepsSource { get; set; }

    /// <summary>Whether the guest ever ran here while the other host had a process that could run.</summary>
    public bool RanBesidePeer { get; private set; }

    /// <summary>What "virsh domstate" prints; null without a process.</summary>
    public string? State
    {
        get => _state;
        set
        {
            _state = value;
            if (value is null)
            {
                File.Delete(PathOf("qemu"));
            }
            else
            {
                File.WriteAllText(PathOf("qemu"), "");
            }
        }
    }

    public string PathOf(string name) => Path.Combine(_folder, name);

    /// <summary>A new driver has only the files of the old one.</summary>
    public void RestartDriver() => Files = new GuestFiles(_folder);

    /// <summary>Does what the driver does by itself at each interval.</summary>
    public Task LookAsync() =>
        new MigrationWatch(Files.Migrations, Recovery, TimeProvider.System, NullLogger.Instance).LookAsync();

    public string[] MigrationThrough(string socket) => new KvmHypervisor().MigrationThrough(socket);

    public Task<bool> HasAsync(GuestProcess process, CancellationToken deadline) => Task.FromResult(State is not null);

    public Task CancelSendingAsync(GuestProcess process, CancellationToken deadline) => Task.CompletedTask;

    public Task CancelReceivingAsync(GuestProcess process, TimeSpan patience, CancellationToken deadline)
    {
        State = null;
        return Task.CompletedTask;
    }

    public async Task<string> VirshAsync(CancellationToken deadline, params IReadOnlyList<string> arguments)
    {
        RequireLibvirt();
        switch (arguments[0])
        {
            case "domstate" when State is { } state:
                return state;
            case "resume" when State is Migrating or Paused:
                Run(isOriginal: State == Migrating);
                return "";
            case "migrate":
                await MigrateAsync(arguments, deadline);
                return "";
            default:
                throw new ResourceActionException($"virsh {arguments[0]} is not valid in the state {State}");
        }
    }

    public void Dispose() => _libvirt.Dispose();

    private void Run(bool isOriginal)
    {
        RanBesidePeer |= isOriginal ? Peer.State == Running : Peer.State is not null;
        State = Running;
    }

    private void RequireLibvirt()
    {
        if (IsLibvirtDown)
        {
            throw new ResourceActionException("virsh cannot connect to libvirt");
        }
    }

    private async Task MigrateAsync(IReadOnlyList<string> arguments, CancellationToken deadline)
    {
        using var near = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await near.ConnectAsync(new UnixDomainSocketEndPoint(arguments[^1].Split("socket=")[1]), deadline);
        using var far = await Peer._libvirt.AcceptAsync(deadline);
        var before = State;
        try
        {
            await PassAsync(MigrationStep.Shared);
            Peer.State = Migrating;
            await PassAsync(MigrationStep.Copying);
            State = before == Running ? Migrating : before;
            await PassAsync(MigrationStep.Sent);
            Peer.State = Paused;
            if (before == Running && !arguments.Contains("--suspend"))
            {
                Peer.Run(isOriginal: false);
            }

            await PassAsync(MigrationStep.Finished);
        }
        catch (Exception e) when (e is SocketException or IOException)
        {
            if (State == Migrating)
            {
                Run(isOriginal: true);
            }

            throw new ResourceActionException("virsh migrate: the connection was closed", e);
        }

        State = KeepsSource ? State : null;
        await After(MigrationStep.Confirmed);

        // Each step ends with a message through the tunnel and its answer.
        async Task PassAsync(MigrationStep step)
        {
            await After(step).WaitAsync(deadline);
            RequireLibvirt();
            Peer.RequireConnection(far);
            await SendAsync(near, far);
            await SendAsync(far, near);
        }

        async Task SendAsync(Socket from, Socket to)
        {
            await from.SendAsync(new byte[1], deadline);
            using var silence = CancellationTokenSource.CreateLinkedTokenSource(deadline);
            var arrival = to.ReceiveAsync(new byte[1], silence.Token).AsTask();
            var end = from.ReceiveAsync(new byte[1], SocketFlags.Peek, silence.Token).AsTask();
            var bytes = await await Task.WhenAny(arrival, end);
            await silence.CancelAsync();
            if (bytes == 0)
            {
                throw new IOException("end of file");
            }
        }
    }

    private void RequireConnection(Socket connection)
    {
        if (IsLibvirtDown)
        {
            connection.Dispose();
            throw new IOException("end of file");
        }
    }
}
