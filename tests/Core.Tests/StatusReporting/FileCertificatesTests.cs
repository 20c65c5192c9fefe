using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microkernel.Api.Applications;

namespace Microkernel.Core.Tests.StatusReporting;

public sealed class FileCertificatesTests
{
    private static readonly DateTimeOffset Now = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(90, 29, false)]
    [InlineData(90, 17, true)]
    [InlineData(6, 2, false)]
    [InlineData(6, 1, true)]
    [InlineData(3650, 31, false)]
    [InlineData(3650, 29, true)]
    [InlineData(90, -1, true)]
    public void Certificate_AfterItsKey_IsReportedOnceItsRenewalIsOverdue(int days, int daysLeft, bool isReported)
    {
        using var key = ECDsa.Create();
        var end = Now.AddDays(daysLeft);
        using var certificate = new CertificateRequest("CN=shop", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(end.AddDays(-days), end);
        var content = $"{key.ExportECPrivateKeyPem()}\n{certificate.ExportCertificatePem()}";

        var found = FileCertificates.NearEndOf(content, Now);

        Assert.Equal(isReported ? end : null, found?.ToDateTimeOffset());
    }

    [Fact]
    public void Text_ThatOnlyMentionsACertificate_IsNotReported() =>
        Assert.Null(FileCertificates.NearEndOf("# Paste from -----BEGIN CERTIFICATE----- on.", Now));
}
