using Grpc.Core;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Tests.Recipes;

/// <summary>Guests on hosts that differ, and from backups.</summary>
public sealed class GuestHardwareTests : IClusterReader
{
    private readonly Site _site = new();
    private string _kept = "", _commonModel = "";

    [Theory]
    [InlineData("", "pc-i440fx-7.2", null)]
    [InlineData("windows", "pc-q35-7.2", "web-state")]
    public async Task NewGuest_GetsTheNewestMachineAndCpuOfBothHosts(string profile, string machine, string? state)
    {
        var disk = new GuestRecipe.Types.Disk { Pool = "fast", Size = "8M" };

        var guest = await ExpandAsync(
            new() { Guest = new() { Name = "web", Memory = "1G", Disks = { disk }, Profile = profile } });

        Assert.Equal((machine, "Haswell-noTSX,+md-clear"), (guest["machine"], guest["cpu-model"]));
        Assert.Equal(state, guest.GetValueOrDefault("state-volume"));
        Assert.Contains("backup-series", guest);
        Assert.Equal("false", guest["sleep"]);
    }

    [Theory]
    [InlineData("EPYC-Rome,-xsaves", "EPYC-Rome,-xsaves,+md-clear")]
    [InlineData("EPYC-Turin", "Haswell-noTSX,+md-clear")]
    public async Task NewGuest_GetsTheBaselineOfItsHosts_IfBothCanRunIt(string baseline, string model)
    {
        _commonModel = baseline;
        var disk = new GuestRecipe.Types.Disk { Pool = "fast", Size = "8M" };

        var guest = await ExpandAsync(new() { Guest = new() { Name = "web", Memory = "1G", Disks = { disk } } });

        Assert.Equal(model, guest["cpu-model"]);
    }

    [Theory]
    [InlineData(" web-disk0=8 web-state=8", "web-disk0 web-state")]
    [InlineData(" web-disk0b=8 web-state-b=8 web-disk01=8", "web-disk0b web-state-b")]
    [InlineData(" web-disk0=8 web-disk0b=8", null)]
    public async Task NewGuest_ThatReusesData_TakesWhatARevertHasLeft_AndNeverGuesses(string kept, string? volumes)
    {
        _kept = kept;
        var recipe = new GuestRecipe { Name = "web", Memory = "1G", Firmware = "uefi", Reuse = true };
        recipe.Disks.Add(new GuestRecipe.Types.Disk { Pool = "fast", Size = "8M" });

        var answer = await RecipeBook.ExpandAsync(new() { Guest = recipe }, this, CancellationToken.None);

        var guest = answer.Objects.FirstOrDefault()?.Resource.Parameters;
        Assert.Equal(volumes, guest is null ? null : $"{guest["volumes"]} {guest["state-volume"]}");
    }

    [Theory]
    [InlineData("", "address backup-directory backup-series bridges cpu-model generation-id instance-id machine")]
    [InlineData("copy", "backup-series cpu-model generation-id instance-id mac-seed machine")]
    [InlineData("web", "backup-series cpu-model generation-id instance-id mac-seed machine")]
    public async Task RestoredGuest_KeepsItsHardware_AndItsIdentityOnlyIfNoNameIsGiven(string name, string parameters)
    {
        var guest = await ExpandAsync(new() { RestoredGuest = new() { Backup = "/b", Pool = "fast", Name = name } });

        Assert.Equal($"{parameters} memory volumes", string.Join(' ', guest.Keys.Order(StringComparer.Ordinal)));
        Assert.NotEqual("first", guest["generation-id"]);
        Assert.Equal("pc-i440fx-2.12", guest["machine"]);
    }

    [Fact]
    public async Task Restore_FromARepository_NeedsOnlyOneHostToReachIt()
    {
        var recipe = new RestoredGuestRecipe { Backup = "nas:office/web", Pool = "fast", Name = "copy" };

        var answer = await RecipeBook.ExpandAsync(new() { RestoredGuest = recipe }, this, CancellationToken.None);

        var volume = answer.Objects.Single(one => one.Resource?.Agent == "drbd:volume").Resource.Parameters;
        Assert.Equal(("nas:office/web/1/web-disk0.raw", "vapp2"), (volume["image"], volume["source"]));
        Assert.DoesNotContain("backup-repository", answer.Objects[0].Resource.Parameters.Keys);
    }

    [Fact]
    public async Task Copies_UnderTheOriginalsName_EachGetTheirOwnMacAddresses()
    {
        var recipe = new RestoredGuestRecipe { Backup = "/b", Pool = "fast", Name = "web" };

        var first = await ExpandAsync(new() { RestoredGuest = recipe });
        var second = await ExpandAsync(new() { RestoredGuest = recipe });

        Assert.NotEqual(first["mac-seed"], second["mac-seed"]);
    }

    Task<IReadOnlyList<V1.Object>> IClusterReader.ListAsync(CancellationToken cancellation) =>
        _site.ListAsync(cancellation);

    async Task<GetStatusResponse> IClusterReader.GetStatusAsync(CancellationToken cancellation)
    {
        var status = await _site.GetStatusAsync(cancellation);
        status.Nodes.ToList().ForEach(node => node.Attributes["pool:fast"] += _kept);
        return status;
    }

    Task<InstructResourceResponse> IClusterReader.InstructAsync(
        InstructResourceRequest request, CancellationToken cancellation) =>
        Task.FromResult(new InstructResourceResponse { Succeeded = true, Reason = "8" });

    async Task<T?> IClusterReader.AskGuestHostAsync<T>(
        Func<GuestService.GuestServiceClient, CallOptions, AsyncUnaryCall<T>> ask, CancellationToken cancellation)
        where T : class => await ask(new Hosts(_commonModel), default);

    private async Task<IReadOnlyDictionary<string, string>> ExpandAsync(ExpandRequest request)
    {
        var answer = await RecipeBook.ExpandAsync(request, this, TestContext.Current.CancellationToken);
        Assert.Empty(answer.Mistakes);
        return answer.Objects[0].Resource.Parameters;
    }

    /// <summary>vapp1 is the newer one.</summary>
    private sealed class Hosts(string commonModel) : GuestService.GuestServiceClient
    {
        public override AsyncUnaryCall<DescribeGuestHostResponse> DescribeGuestHostAsync(
            DescribeGuestHostRequest request, CallOptions options) => Answer(new DescribeGuestHostResponse
            {
                Machines = { "pc-i440fx-2.12", "pc-i440fx-7.2", "pc-q35-7.2", Own(request, "pc-i440fx-10.0") },
                CpuModels = { "Westmere", "Haswell", "Haswell-noTSX", Own(request, "Skylake-Server") },
                Cpu = "<cpu/>",
                CommonCpuModel = request.Cpus.Count == 2 ? commonModel : "",
                Obstacle = request.Node == "vapp2" && request.Parameters.GetValueOrDefault("cpu-model") == "EPYC-Turin"
                    ? "its libvirt knows no CPU model EPYC-Turin"
                    : "",
                CpuFeatures = { "md-clear", "vmx", Own(request, "ssbd") },
            });

        public override AsyncUnaryCall<ListGuestBackupsResponse> ListGuestBackupsAsync(
            ListGuestBackupsRequest request, CallOptions options) =>
            request.Directory.StartsWith('/') ? Answer(InDirectory()) : Answer(InRepository(request));

        private static ListGuestBackupsResponse InRepository(ListGuestBackupsRequest request)
        {
            var backup = new GuestBackup(InDirectory().Backups[0]) { Path = "nas:office/web/1" };
            backup.Parameters["backup-repository"] = "nas";
            if (request.Directory != backup.Path)
            {
                backup.Parameters.Clear();
            }

            return request.Node == "vapp1"
                ? throw new RpcException(Status.DefaultCancelled)
                : new() { Backups = { backup } };
        }

        private static ListGuestBackupsResponse InDirectory() => ListGuestBackupsResponse.Parser.ParseJson("""
            { "backups": [{ "path": "/b/1", "guest": "web", "time": "2027-01-01T02:00:00Z", "parameters": {
              "memory": "1G", "volumes": "web-disk0", "machine": "pc-i440fx-2.12", "iso": "/cd.iso", "bridges": "br0",
              "address": "10.1.4.20/24", "instance-id": "first", "backup-directory": "/b",
              "generation-id": "first" } }] }
            """);

        private static string[] Own(DescribeGuestHostRequest request, string what) =>
            request.Node == "vapp1" ? [what] : [];

        private static AsyncUnaryCall<T> Answer<T>(T answer) =>
            new(Task.FromResult(answer), null!, null!, null!, null!);
    }
}
