using System.Net.Sockets;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Backups;
using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Backups;
using Microkernel.Drivers.Libvirt.Domains;
using Microkernel.V1;

namespace Microkernel.Drivers.Libvirt;

/// <summary>Answers the calls that the core passes on for administrators.</summary>
internal sealed class GuestGrpcService(
    GuestFiles files, GuestCheck check, Hypervisor hypervisor, IDriverSession session) : GuestService.GuestServiceBase
{
    /// <summary>How long libvirt may take before a guest's process is killed without it.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly Screens _screens = new();

    /// <summary>This is no action of the core, which would wait for the end of a stop.</summary>
    public override Task<PowerOffGuestResponse> PowerOffGuest(
        PowerOffGuestRequest request, ServerCallContext context) => AnswerAsync(async () =>
    {
        var process = await FindAsync(request.Guest, context.CancellationToken);
        await new CoreClient(session).DisableAsync(process.Name, context.CancellationToken);
        await hypervisor.PowerOffAsync(process, Patience, context.CancellationToken);
        return new PowerOffGuestResponse();
    });

    public override Task<ResetGuestResponse> ResetGuest(ResetGuestRequest request, ServerCallContext context) =>
        AnswerAsync(async () =>
        {
            var process = await FindAsync(request.Guest, context.CancellationToken);
            var state = await hypervisor.StateAsync(process, Patience, context.CancellationToken);
            if (state?.StartsWith("paused", StringComparison.Ordinal) == true)
            {
                throw new ResourceActionException($"{process.Name} is {state}, and would stay so; see 'mkctl status'");
            }

            await hypervisor.VirshAsync(context.CancellationToken, "reset", $"{process.Id}");
            return new ResetGuestResponse();
        });

    public override Task<DescribeGuestHostResponse> DescribeGuestHost(
        DescribeGuestHostRequest request, ServerCallContext context) => AnswerAsync(async () =>
    {
        var guest = new GuestSpec("", request.Guest, new(request.Parameters, AgentParameters.None.Values));
        var host = await check.LookAsync(guest, context.CancellationToken);
        var obstacle = host.Against(guest) ?? CdDrives.Against(guest, await CdDrives.ReachableAsync(guest, hypervisor));
        var cpus = string.Concat(request.Cpus);
        return new DescribeGuestHostResponse
        {
            Obstacle = obstacle ?? (host is { IsXen: false, Capabilities: null } ? "libvirt does not respond" : ""),
            Machines = { host.Capabilities?.Machines ?? [] },
            CpuModels = { host.Capabilities?.CpuModels ?? [] },
            CpuFeatures = { host.Capabilities?.CpuFeatures ?? [] },
            Cpu = host.Capabilities?.Cpu ?? "",
            CommonCpuModel = cpus.Length == 0 ? "" : await check.Hardware.CommonModelAsync(guest, cpus),
        };
    });

    public override Task<StartGuestBackupResponse> StartGuestBackup(
        StartGuestBackupRequest request, ServerCallContext context) => AnswerAsync(async () =>
    {
        var (core, ct) = (new CoreClient(session), context.CancellationToken);
        var order = BackupOrder.For(request, await core.FactsAsync(ct), session.Cluster);
        return new StartGuestBackupResponse { Backup = BackupOrder.RunOf(order, await core.InstructAsync(order, ct)) };
    });

    public override Task<ListGuestBackupsResponse> ListGuestBackups(
        ListGuestBackupsRequest request, ServerCallContext context) => AnswerAsync(async () =>
    {
        var backups = await IBackupStore.FindAsync(request.Directory, context.CancellationToken);
        return new ListGuestBackupsResponse { Backups = { backups } };
    });

    public override Task FetchGuestFile(
        FetchGuestFileRequest request, IServerStreamWriter<FetchGuestFileResponse> responseStream,
        ServerCallContext context) => AnswerAsync(async () =>
    {
        await FileFetch.RunAsync(
            request.Backup, request.Path,
            data => responseStream.WriteAsync(new() { Data = ByteString.CopyFrom(data.Span) }),
            context.CancellationToken);
        return true;
    });

    public override Task<OpenScreenResponse> OpenScreen(OpenScreenRequest request, ServerCallContext context) =>
        AnswerAsync(async () =>
        {
            if (!File.Exists(files.SeedOf(GuestSpec.CheckName("guest", request.Guest))))
            {
                throw new ResourceActionException($"{request.Guest} does not run on this host");
            }

            var ct = context.CancellationToken;
            return await _screens.OpenAsync(
                await hypervisor.VirshAsync(ct, "domdisplay", "--include-password", request.Guest), ct);
        });

    public override Task ReadScreen(
        ReadScreenRequest request, IServerStreamWriter<ReadScreenResponse> responseStream, ServerCallContext context) =>
        _screens.ReadAsync(
            request.Connection, data => responseStream.WriteAsync(new() { Data = ByteString.CopyFrom(data.Span) }),
            context.CancellationToken);

    public override async Task<WriteScreenResponse> WriteScreen(WriteScreenRequest request, ServerCallContext context)
    {
        await _screens.WriteAsync(request.Connection, request.Data.Memory, context.CancellationToken);
        return new();
    }

    private async Task<GuestProcess> FindAsync(string guest, CancellationToken deadline)
    {
        var process = GuestProcess.Of(session.Cluster, GuestSpec.CheckName("guest", guest));
        return await hypervisor.HasAsync(process, deadline)
            ? process
            : throw new ResourceActionException($"{guest} does not run on {session.Node}");
    }

    private static async Task<T> AnswerAsync<T>(Func<Task<T>> answer)
    {
        try
        {
            return await answer();
        }
        catch (AgentArgumentException e)
        {
            throw new RpcException(new(StatusCode.InvalidArgument, e.Message));
        }
        catch (Exception e) when (
            e is ResourceActionException or IOException or UnauthorizedAccessException or SocketException)
        {
            throw new RpcException(new(StatusCode.FailedPrecondition, e.Message));
        }
    }
}
