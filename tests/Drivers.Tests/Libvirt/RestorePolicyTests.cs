using Google.Protobuf.WellKnownTypes;
using Microkernel.Drivers.Libvirt.Backups;
using Microkernel.Drivers.Libvirt.Domains;
using Microkernel.V1;

namespace Microkernel.Drivers.Libvirt.Tests;

public sealed class RestorePolicyTests
{
    private static readonly DateTimeOffset Now = new(2027, 3, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly GuestSpec Monthly = GuestDefinitionTests.Guest("restore-test-interval", "30d");

    [Theory]
    [InlineData(29 * 24, "", false)]
    [InlineData(30 * 24, "", true)]
    [InlineData(23, "it is full", false)]
    [InlineData(24, "it is full", true)]
    public void Test_IsRepeatedAtItsInterval_AndDailyWhileItFails(int hours, string failure, bool isDue)
    {
        var listed = new Guest { LastBackup = Ago(1), RestoreTest = new() { Started = Ago(hours), Failure = failure } };

        Assert.Equal(isDue, RestorePolicy.IsTestDue(Monthly, listed, Now));
        Assert.Equal(failure is [] ? null : "MK-GUEST-RESTORE", RestorePolicy.ProblemOf(Monthly, listed, Now)?.Code);
    }

    [Fact]
    public void FirstTest_WaitsForTheFirstBackup()
    {
        Assert.False(RestorePolicy.IsTestDue(Monthly, new(), Now));
        Assert.True(RestorePolicy.IsTestDue(Monthly, new() { LastBackup = Ago(1) }, Now));
    }

    [Theory]
    [InlineData(5, 5, false, null)]
    [InlineData(25, 1, true, null)]
    [InlineData(25, null, true, null)]
    [InlineData(49, 49, false, "MK-GUEST-STANDBY")]
    public void Copy_IsRefreshedFromANewerBackup_AndReportedWhenNoneComes(int copy, int? newest, bool due, string? code)
    {
        var listed = new Guest { CopyTime = Ago(copy), Refresh = new() { Started = Ago(1) } };
        var backup = newest is { } hours ? new GuestBackup { Time = Ago(hours) } : null;

        Assert.Equal(due, RestorePolicy.IsRefreshDue(listed, backup, Now));
        Assert.Equal(code, RestorePolicy.ProblemOf(Monthly, listed, Now)?.Code);
    }

    private static Timestamp Ago(int hours) => Now.AddHours(-hours).ToTimestamp();
}
