using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf.Tests.Boot;

public sealed class BootCheckTests : IDisposable
{
    private readonly TestFolder _etc = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _etc.Dispose();

    [Theory]
    [InlineData("lsb:shop", "", "rc2.d/S01shop", "update-rc.d shop disable")]
    [InlineData("lsb:shop", "", "rc2.d/K01shop", null)]
    [InlineData("lsb:shop", "", "rc2.d/S01workshop", null)]
    [InlineData("ocf:heartbeat:apache", "", "rc3.d/S02apache2", "update-rc.d apache2 disable")]
    [InlineData("ocf:heartbeat:apache", "configfile=/srv/second.conf", "rc3.d/S02apache2", null)]
    [InlineData("ocf:heartbeat:Xen", "xmfile=/srv/vm1.cfg", "xen/auto/vm1.cfg", "move vm1.cfg out of /etc/xen/auto")]
    [InlineData(
        "ocf:heartbeat:VirtualDomain", "config=/srv/vm1.xml", "libvirt/qemu/autostart/vm1.xml",
        "virsh autostart --disable vm1")]
    public async Task Resource_IsReportedOnlyIfTheHostStartsThatVeryService(
        string agent, string parameters, string link, string? remedy)
    {
        _etc.Script("inittab", "");
        _etc.Script(link, "");

        Assert.Equal(remedy, await RemedyAsync(agent, parameters));
    }

    [Fact]
    public async Task InitScript_ThatAUnitReplaces_FollowsTheUnit()
    {
        _etc.Script("rc2.d/S01shop", "");
        _etc.Script("units/shop.service", "");
        Assert.Null(await RemedyAsync("lsb:shop"));

        _etc.Script("units/multi-user.target.wants/shop.service", "");

        Assert.Equal("systemctl disable shop.service", await RemedyAsync("lsb:shop"));
        Assert.Null(await RemedyAsync("lsb:shop", isClone: true));
    }

    [Theory]
    [InlineData("/dev/sdz1\t/srv/ ext4 defaults 0 2", "give /srv/ the option noauto in /etc/fstab")]
    [InlineData("LABEL=shop /mnt ext4 nofail", "give /mnt the option noauto in /etc/fstab")]
    [InlineData("LABEL=shop /srv ext4 noauto,x-systemd.automount", "remove /srv from /etc/fstab")]
    [InlineData("LABEL=shop /srv ext4 rw,noauto", null)]
    [InlineData("#LABEL=shop /srv ext4 defaults", null)]
    [InlineData("LABEL=root / ext4 defaults", null)]
    public async Task FileSystem_IsFoundInFstabByDiskOrDirectory(string line, string? remedy)
    {
        _etc.Script("fstab", line);

        Assert.Equal(remedy, await RemedyAsync("ocf:heartbeat:Filesystem", "device=-Lshop directory=/srv"));
    }

    [Theory]
    [InlineData("/srv/db", "auto", "echo manual > /etc/postgresql/15/main/start.conf")]
    [InlineData("/srv/db", "manual", null)]
    [InlineData("/srv/other", "auto", null)]
    public async Task Postgres_IsReportedIfDebianStartsTheSameData(string data, string mode, string? remedy)
    {
        _etc.Script("inittab", "");
        _etc.Script("rc2.d/S01postgresql", "");
        _etc.Script("postgresql/15/main/postgresql.conf", $"port = 5432\ndata_directory = '{data}' # here");
        _etc.Script("postgresql/15/main/start.conf", $"# auto or manual\n\n{mode}");

        Assert.Equal(remedy, await RemedyAsync("ocf:heartbeat:pgsql", "pgdata=/srv/db"));
    }

    [Fact]
    public async Task Finding_RepairedWhileTheDriverWasDown_IsWithdrawnWithoutAProbe()
    {
        _etc.Script("resource.d/test/nfsserver", "#!/bin/sh\nexit 7");
        _etc.Script("units/nfs-server.service", "");
        _etc.Script("units/multi-user.target.wants/nfs-server.service", "");
        await using (var first = await StartAsync(1, "units"))
        {
            await first.ExecuteAsync(OcfDriver.Request("ocf:test:nfsserver", ResourceAction.Monitor));
            Assert.Equal("systemctl disable nfs-server.service", await ReportOfAsync(first));
        }

        Directory.CreateDirectory(_etc.File("masked"));
        File.CreateSymbolicLink(_etc.File("masked/nfs-server.service"), "/dev/null");
        File.CreateSymbolicLink(_etc.File("masked/nfs-kernel-server.service"), "/dev/null");
        await using var second = await StartAsync(2, "masked");

        Assert.Equal("", await ReportOfAsync(second));
    }

    private static async Task<string> ReportOfAsync(DriverProcess driver)
    {
        using var call = driver.Driver.WatchState(
            new(), deadline: DateTime.UtcNow.AddMinutes(2), cancellationToken: Cancel);
        AttributeChange? found = null;
        while (found is null && await call.ResponseStream.MoveNext(Cancel))
        {
            var message = call.ResponseStream.Current;
            found = (message.Snapshot?.Attributes.ToList() ?? [message.Attribute]).Find(one => one?.Name == "boot:r1");
        }

        return found!.Value;
    }

    private Task<DriverProcess> StartAsync(ulong generation, string units) => DriverProcess.StartAsync(
        "ocf", _etc.Path, null, generation, "--ocf-root", _etc.Path, "--state-dir", _etc.File("state"),
        "--systemd-dir", _etc.File(units));

    private async Task<string?> RemedyAsync(string agent, string parameters = "", bool isClone = false)
    {
        var values = parameters.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(one => one.Split('='))
            .ToDictionary(one => one[0], one => one[1]);
        var check = new BootCheck(new UnitFiles(_etc.File("units")), _etc.Path);
        Assert.True(check.Concerns(agent));
        var found = await check.CheckAsync(new("r1", agent, new(values, AgentParameters.None.Values), isClone), Cancel);
        return found.BootRemedy?.Replace(_etc.Path, "/etc", StringComparison.Ordinal);
    }
}
