using System.Net;
using System.Net.Sockets;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Domains;
using Microkernel.Drivers.Libvirt.Migration;

namespace Microkernel.Drivers.Libvirt.Tests;

/// <summary>The guest web with the volumes a and b, which runs on one of two hosts. There is no core.</summary>
internal sealed class ModelMigration : IDisposable
{
    public static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    private static readonly GuestSpec Guest = new(
        "lab", "web",
        new(new Dictionary<string, string> { ["memory"] = "1G", ["volumes"] = "a,b" }, AgentParameters.None.Values));

    private readonly TestFolder _folder = new();
    private readonly List<Socket> _network = [];

    public ModelMigration()
    {
        Source = new ModelHost(_folder.Path, "source", "destination") { State = ModelHost.Running };
        Destination = new ModelHost(_folder.Path, "destination", "source") { Peer = Source };
        Source.Peer = Destination;
        Source.Files.Write(Source.Files.SeedOf(Guest.Name), [1]);
        File.WriteAllText(Source.PathOf("a.open"), "");
        File.WriteAllText(Source.PathOf("b.open"), "");
    }

    public static GuestProcess Process { get; } = new(Guest.Name, Guest.Id);

    public ModelHost Source { get; }

    public ModelHost Destination { get; }

    public ManualTime SourceTime { get; } = new();

    public ManualTime DestinationTime { get; } = new();

    /// <summary>The destination's work, which continues after its answer to the source's command.</summary>
    public Task Reception { get; private set; } = Task.CompletedTask;

    /// <summary>The processes, the primaries, and what is left of the permission for a second one.</summary>
    public string Summary => string.Join("; ", [
        .. Describe("source", Source), .. Describe("destination", Destination),
        .. Names(_folder.Path, "*.allowed"),
    ]);

    /// <summary>Runs migrate_to, and returns why it has failed.</summary>
    public async Task<string?> RunAsync(ModelHost from, CancellationToken deadline)
    {
        using var turn = await from.Recovery.AdmitAsync(Process, ResourceAction.MigrateTo, Timeout, deadline);
        try
        {
            await new OutgoingMigration(Guest, from.Files, from.Volumes, from, SourceTime)
                .RunAsync("n2", () => ConnectAsync(from.Peer), Timeout, deadline);
            return null;
        }
        catch (Exception e) when (e is ResourceActionException or OperationCanceledException)
        {
            return e.Message;
        }
    }

    /// <summary>Both ends learn of it at once, as they do after TCP's keepalive.</summary>
    public void CutNetwork()
    {
        foreach (var socket in _network)
        {
            try
            {
                socket.Shutdown(SocketShutdown.Both);
            }
            catch (Exception e) when (e is SocketException or ObjectDisposedException)
            {
                // Its driver has already noticed, and closed it.
            }
        }
    }

    /// <summary>Lets both drivers look twice: one may have to wait for the other to give up the volumes.</summary>
    public async Task LetDriversLookAsync()
    {
        await Reception;
        foreach (var host in (ModelHost[])[Source, Destination, Source, Destination])
        {
            await host.LookAsync();
        }
    }

    public void Dispose()
    {
        _network.ForEach(socket => socket.Dispose());
        Source.Dispose();
        Destination.Dispose();
        _folder.Dispose();
    }

    private static IEnumerable<string> Names(string folder, string pattern) =>
        Directory.GetFiles(folder, pattern).Select(path => Path.GetFileName(path)).Order(StringComparer.Ordinal);

    private static IEnumerable<string> Describe(string name, ModelHost host)
    {
        string[] words =
        [
            .. host.State is { } state ? [state] : Array.Empty<string>(),
            .. Names(host.PathOf(""), "*.open"), .. Names(host.PathOf(""), "*.shared"),
            .. host.RanBesidePeer ? ["RAN ON BOTH HOSTS"] : Array.Empty<string>(),
        ];
        return words.Length > 0 ? [$"{name}: {string.Join(' ', words)}"] : [];
    }

    private async Task<Connections> ConnectAsync(ModelHost to)
    {
        var control = await PairAsync();
        var data = await PairAsync();
        var receive = new IncomingMigration(to.Files, to.Volumes, to, DestinationTime)
            .Expect(IncomingMigration.ArgumentsOf(Guest, Timeout));
        Reception = receive(new(control.Far, data.Far));
        return new(control.Near, data.Near);
    }

    private async Task<(Stream Near, Stream Far)> PairAsync()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var near = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await near.ConnectAsync(listener.LocalEndpoint);
        var far = await listener.AcceptSocketAsync();
        far.NoDelay = true;
        _network.AddRange([near, far]);
        return (new NetworkStream(near, ownsSocket: true), new NetworkStream(far, ownsSocket: true));
    }
}
