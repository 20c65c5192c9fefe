using System.Collections.Concurrent;
using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microsoft.Extensions.Logging;

namespace Microkernel.Drivers.Ocf.Files;

/// <summary>
/// Keeps the cluster's files on this host. A disk that hangs holds up only the calls for its own files.
/// </summary>
internal sealed partial class FileGrpcService(DriverSetup setup, FileRecords records, UnitSources units)
    : FileService.FileServiceBase
{
    private const uint ModeMax = 0b111_111_111;

    private readonly HostFiles _files = new(records);
    private readonly ILogger _logger = setup.Loggers.CreateLogger<FileGrpcService>();
    private readonly ConcurrentDictionary<string, PathState> _paths = new();

    public override async Task<PutFileResponse> PutFile(PutFileRequest request, ServerCallContext context)
    {
        if (!request.Path.StartsWith('/') || request.Path.EndsWith('/') || request.Path.Any(char.IsControl))
        {
            throw DriverErrors.Invalid("path", request.Path, "the absolute path of a file");
        }

        if (request.Mode > ModeMax)
        {
            throw DriverErrors.Invalid("mode", request.Mode, $"at most {ModeMax}");
        }

        return await InTurnAsync(
            request.Path, request.DriverGeneration, request.Sequence, () => _files.Put(setup.Session.Cluster, request),
            context.CancellationToken);
    }

    public override async Task<PruneFilesResponse> PruneFiles(PruneFilesRequest request, ServerCallContext context)
    {
        setup.Session.RequireActive(request.DriverGeneration);
        foreach (var path in records.All().Select(record => record.Path).Except(request.Keep))
        {
            await InTurnAsync(
                path, request.DriverGeneration, request.Sequence, () => Release(path), context.CancellationToken);
        }

        return new PruneFilesResponse();
    }

    private PutFileResponse Release(string path)
    {
        try
        {
            _files.Release(setup.Session.Cluster, path);
        }
        catch (Exception e) when (HostFiles.IsOfDisk(e))
        {
            LogLeft(_logger, path, HostFiles.ReasonOf(e));
            records.Forget(path);
        }
        return new PutFileResponse { Error = "it is no longer declared" };
    }

    /// <summary>Acts on a path when earlier calls for it have ended, unless one of them was sent later.</summary>
    private async Task<PutFileResponse> InTurnAsync(
        string path, ulong generation, ulong sequence, Func<PutFileResponse> act, CancellationToken ct)
    {
        var state = _paths.GetOrAdd(path, _ => new PathState(new SemaphoreSlim(1)));
        await state.Turn.WaitAsync(ct);
        try
        {
            setup.Session.RequireActive(generation);
            if ((generation, sequence).CompareTo(state.Newest) < 0)
            {
                return new PutFileResponse(state.Answer) { Written = false, Replaced = "" };
            }

            // On a thread of its own: the pool's also run the agents.
            state.Answer = await Task.Factory.StartNew(
                act, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
            state.Newest = (generation, sequence);
            if (state.Answer.Written)
            {
                await units.ReadAsync(path);
            }

            return state.Answer;
        }
        finally
        {
            state.Turn.Release();
        }
    }

    [LoggerMessage(300, LogLevel.Warning, "{Path} is no longer declared, and stays: {Reason}", EventName = "FileLeft")]
    private static partial void LogLeft(ILogger logger, string path, string reason);

    private sealed record PathState(SemaphoreSlim Turn)
    {
        public (ulong Generation, ulong Sequence) Newest { get; set; }

        public PutFileResponse Answer { get; set; } = new();
    }
}
