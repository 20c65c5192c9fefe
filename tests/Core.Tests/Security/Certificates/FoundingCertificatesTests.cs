using Microkernel.Api.Security;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Security.Bootstrap;
using Microkernel.Security.Certificates;
using Microkernel.Security.Identities;

namespace Microkernel.Security.Tests.Certificates;

public sealed class FoundingCertificatesTests : IDisposable
{
    private readonly ManualTime _time = new();
    private readonly PkiDirectory _pki = new(Directory.CreateTempSubdirectory().FullName);

    public void Dispose() => Directory.Delete(_pki.Path, recursive: true);

    [Theory]
    [InlineData(true, "node a", "admin admin")]
    [InlineData(false, "node a")]
    public void Records_OfTheFirstNode_NameItAndTheAdministratorOfThisCluster(bool isOwn, params string[] holders)
    {
        using var bootstrap = new ClusterBootstrap("office", _time);
        using var earlier = new ClusterBootstrap("office", _time);
        bootstrap.WriteNode(_pki, "a", ["a"], carriesAuthority: true);
        (isOwn ? bootstrap : earlier).WritePerson(_pki.AdminCertificate, _pki.AdminKey, Role.Admin, "admin");

        var records = FoundingCertificates.Records(
            ClusterSnapshot.Empty, _pki, [.. PemFiles.ReadCertificates(_pki.Authorities)], _time.GetUtcNow());

        Assert.Equal(holders, records.Select(write => IssuedRecord.Parser.ParseFrom(write.RequestPut.Value))
            .Select(record => $"{record.Role} {record.Name}"));
    }
}
