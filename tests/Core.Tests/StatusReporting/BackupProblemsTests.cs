using Google.Protobuf.WellKnownTypes;
using Microkernel.Api;
using Microkernel.Api.StatusReporting;
using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Core.Tests.StatusReporting;

public class BackupProblemsTests
{
    [Theory]
    [InlineData("a", 69, false)]
    [InlineData("a", 71, true)]
    [InlineData("removed", 71, false)]
    public void HourlyBackup_TenMinutesLate_IsReportedWhileItsNodeExists(string node, int minutes, bool isReported)
    {
        var row = ApiTables.Backups.Put(node, new() { Last = new(), Interval = new() { Seconds = 3600 } }).RequestPut;
        var snapshot = new ClusterSnapshot(ApiTables.All).With(row.Key.ToStringUtf8(), row.Value, 1);
        var status = new GetStatusResponse
        {
            Time = new Timestamp { Seconds = minutes * 60 },
            Nodes = { new NodeStatus { Name = "a" } },
        };

        Assert.Equal(isReported, BackupProblems.Of(snapshot, status).Any(problem => problem.Code == "MK-BACKUP"));
    }
}
