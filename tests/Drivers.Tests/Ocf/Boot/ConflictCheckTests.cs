using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf.Tests.Boot;

public sealed class ConflictCheckTests : IDisposable
{
    private const string Ocfs2 = "device=/dev/drbd0 directory=/srv fstype=ocfs2";

    private readonly TestFolder _etc = new();

    public void Dispose() => _etc.Dispose();

    [Theory]
    [InlineData("heartbeat:Filesystem", "device=/dev/sdx directory=/srv", "fstab", "/dev/sdx /mnt ext4 rw", "noauto")]
    [InlineData("heartbeat:Filesystem", "device=/dev/sdx directory=/srv", "fstab", "/dev/sdx /srv ext4 noauto", null)]
    [InlineData("heartbeat:VirtualDomain", "config=/srv/a.xml", "libvirt/qemu/autostart/a.xml", "", "--disable a")]
    [InlineData("linbit:drbd", "drbd_resource=r0", "drbd.d/r0.res", " fence-peer crm-fence-peer.9.sh;", "Pacemaker")]
    [InlineData("linbit:drbd", "drbd_resource=r0", "drbd.d/r0.res", " # fence-peer crm-fence-peer.9.sh;", null)]
    [InlineData("heartbeat:Filesystem", Ocfs2, "default/o2cb", "O2CB_ENABLED=true", "takes 30 s")]
    [InlineData("heartbeat:Filesystem", Ocfs2, "default/o2cb", "O2CB_ENABLED=false", null)]
    [InlineData(
        "heartbeat:Filesystem", Ocfs2, "default/o2cb",
        "O2CB_ENABLED=true\nO2CB_IDLE_TIMEOUT_MS=\"90000\"\nO2CB_HEARTBEAT_THRESHOLD=46", null)]
    public async Task Resource_ConflictsOnlyWithSettingsThatWouldHarmIt(
        string agent, string parameters, string file, string text, string? words)
    {
        _etc.Script(file, text);
        var check = new OcfConflictCheck(
            new(new UnitFiles(_etc.File("units")), _etc.Path), new(_etc.Path), TimeProvider.System);

        var found = await check.FindAsync([Resource(agent, parameters)], TestContext.Current.CancellationToken);

        Assert.Equal(words is null ? 0 : 1, found.Conflicts.Count);
        Assert.All(found.Conflicts.Values, conflict => Assert.Contains(words!, conflict, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("heartbeat:Filesystem", "directory=/srv//my-data/", @"srv-my\x2ddata.mount")]
    [InlineData("heartbeat:Filesystem", "directory=/", "")]
    [InlineData("heartbeat:nginx", "configfile=/etc/nginx/nginx.conf", "nginx.service")]
    [InlineData("heartbeat:nginx", "configfile=/srv/second.conf", "")]
    [InlineData("acme:nginx", "configfile=/etc/nginx/nginx.conf", "")]
    public void Agent_HasTheUnitsGuardedThatStartTheSame(string agent, string parameters, string units)
    {
        _etc.Script("units/other.service", "");

        var found = new BootCheck(new UnitFiles(_etc.File("units")), _etc.Path)
            .UnitsBeside(Resource(agent, parameters));

        Assert.Equal(units, string.Join(' ', found));
    }

    private static CheckedResource Resource(string agent, string parameters) => new("one", $"ocf:{agent}", new(
        parameters.Split(' ').Select(pair => pair.Split('=')).ToDictionary(pair => pair[0], pair => pair[1]),
        new Dictionary<string, string>()));
}
