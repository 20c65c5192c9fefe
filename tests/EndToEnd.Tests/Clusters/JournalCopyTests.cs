using Grpc.Core;
using Grpc.Net.Client;
using Microkernel.EndToEnd.Clusters;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>The journals copy from one another.</summary>
public sealed class JournalCopyTests : ClusterTest
{
    [Fact]
    public async Task Journal_WhoseFilesAreLost_GetsItsRecordsBackFromTheCopies()
    {
        await using var running = await StartClusterAsync();
        using var core = await CoreSocket.OpenAsync(running.Observer.Host);
        var (lost, journal) = (running.Active, running[running.Active].Drivers[ClusterPrograms.Journal]);
        foreach (var keeper in running.Nodes.Keys)
        {
            await Eventually.TrueAsync(() => HasStartAsync(core, keeper, lost), $"{keeper} has records of {lost}");
        }

        await journal.StopAsync(Cancellation);
        Directory.Delete(Path.Combine(running.Lab[lost].Home, "journal"), recursive: true);
        // The core keeps the record of this change, and gives it to the new journal first.
        (await running[lost].MkctlAsync("standby", lost)).EnsureSuccess();
        await journal.StartAsync(Cancellation);

        await Eventually.TrueAsync(() => HasStartAsync(core, lost, lost), $"{lost} has its records back");
    }

    /// <summary>Whether one node's journal has the record that another's core started.</summary>
    private static async Task<bool> HasStartAsync(GrpcChannel core, string keeper, string node)
    {
        using var call = new HistoryService.HistoryServiceClient(core).ListHistory(
            new ListHistoryRequest { JournalOf = keeper, RecordedBy = node }, cancellationToken: Cancellation);
        try
        {
            return await call.ResponseStream.ReadAllAsync(Cancellation)
                .AnyAsync(answer => answer.Record?.Event?.Code == "CoreStarted", Cancellation);
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.Unavailable)
        {
            return false;
        }
    }
}
