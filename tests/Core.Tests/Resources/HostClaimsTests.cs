using Microkernel.Core.Machine;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.Security.Sealing;
using Microsoft.Extensions.Logging.Abstractions;

namespace Microkernel.Core.Tests.Resources;

public sealed class HostClaimsTests : IDisposable
{
    private static readonly ResourceRecord Running = new()
    {
        Agent = "ocf:test:db",
        SecretParameters = { ["id"] = new V1.SecretReference { Secret = "s", Key = "k" } },
    };

    private readonly string _folder = Directory.CreateTempSubdirectory("claims").FullName;
    private readonly DataKeyRing _keys = new([DataKey.Create(1)]);

    private string FilePath => Path.Combine(_folder, "db.claim");

    [Fact]
    public async Task Secret_AfterKeyRotationsAndARestartOfTheCore_IsStillTheOneOfTheStart()
    {
        var claims = StartCore();
        await claims.SaveAsync(WithSecret("first-value"), "db", Running);
        _keys.Replace([DataKey.Create(3)]);
        await claims.SaveAsync(WithSecret("second"), "db", Running);

        Assert.Equal(["first-value"], StartCore().ReplacedSecrets(WithSecret("second"), "db").Values);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Secret_WithOrWithoutADataKey_IsNotWrittenInClearText(int keys)
    {
        _keys.Replace(_keys.Keys.Take(keys));
        await StartCore().SaveAsync(WithSecret("first-value"), "db", Running);

        Assert.DoesNotContain("first-value", await File.ReadAllTextAsync(FilePath, Cancel), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Claim_OutlivesTheCore_ButNeitherTheBootNorAStop()
    {
        await StartCore().SaveAsync(WithSecret("one"), "db", Running);
        Assert.Single(StartCore().Records);
        Assert.Empty(StartCore("next boot").Records);

        await StartCore().SaveAsync(WithSecret("one"), "db", new ResourceRecord { State = RecordedState.Stopped });
        Assert.Empty(StartCore().Records);
    }

    [Fact]
    public async Task File_DamagedOrUnwritable_HoldsUpNeitherTheCoreNorAStart()
    {
        await File.WriteAllTextAsync(FilePath, "damaged", Cancel);
        Directory.CreateDirectory(FilePath + ".new");
        var claims = StartCore();
        Assert.Empty(claims.Records);

        await claims.SaveAsync(WithSecret("one"), "db", Running);
        Assert.Single(claims.Records);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static ClusterSnapshot WithSecret(string value) => Snapshots.Online("a")
        .Declare($"{{ kind: Secret, metadata: {{ name: s }}, spec: {{ values: {{ k: {value} }} }} }}");

    private HostClaims StartCore(string boot = "boot") => new(
        new ClaimFolder(_folder), new SecretVault(_keys), _keys, new NodeIdentity("c", "a", "1", 1, "0", boot),
        new KernelContext(new(), new(TimeProvider.System, NullLogger<InternalErrors>.Instance), TimeProvider.System),
        NullLogger<HostClaims>.Instance);
}
