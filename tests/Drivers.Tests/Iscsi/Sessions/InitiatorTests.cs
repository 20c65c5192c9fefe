using Microkernel.Driver;
using Microkernel.Drivers.Iscsi.Sessions;

namespace Microkernel.Drivers.Iscsi.Tests.Sessions;

/// <summary>iscsiadm exits with 6 when another run changes its records, as when sessions stop together.</summary>
public sealed class InitiatorTests : IDisposable
{
    private readonly TestFolder _folder = new();

    private IEnumerable<string> Runs => File.ReadLines(_folder.File("runs")).Select(line => line.Split(' ')[^1]);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Logout_RecordsChangeMeanwhile_IsRunAgain()
    {
        await LogoutAsync(failsIf: """[ "$(grep -cxF -- "$*" "$runs")" = 1 ]""");

        Assert.Equal(["--logout", "--logout", "delete", "delete"], Runs);
    }

    [Fact]
    public async Task Logout_RecordCannotBeDeleted_Succeeds()
    {
        await LogoutAsync(failsIf: """[ "$6" = delete ]""");

        Assert.Equal(["--logout", "delete"], Runs.Distinct());
    }

    [Fact]
    public Task Logout_RecordsStayUnreadable_Fails() =>
        Assert.ThrowsAsync<ResourceActionException>(() => LogoutAsync(failsIf: "true"));

    private Task LogoutAsync(string failsIf) => new Initiator(_folder.Script("iscsiadm", $"""
        #!/bin/sh
        runs={_folder.File("runs")}
        echo "$*" >>"$runs"
        if {failsIf}; then exit 6; fi
        """)).LogoutAsync("iqn.2026-01.org.example:disk", TestContext.Current.CancellationToken);
}
