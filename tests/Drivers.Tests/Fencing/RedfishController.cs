using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Microkernel.Drivers.Fencing.Tests;

/// <summary>Answers one request on the loopback address with a list of systems.</summary>
internal sealed class RedfishController : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    public RedfishController(int systems)
    {
        _listener.Start();
        var members = Enumerable.Range(1, systems).Select(id => $$"""{"@odata.id": "/redfish/v1/Systems/{{id}}"}""");
        _ = AnswerAsync($$"""{"Members": [{{string.Join(',', members)}}]}""");
    }

    public string Address => $"{_listener.LocalEndpoint}";

    public bool WasAsked { get; private set; }

    public void Dispose() => _listener.Dispose();

    private async Task AnswerAsync(string body)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=bmc", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UtcNow.AddDays(1));
        using var client = await _listener.AcceptTcpClientAsync();
        WasAsked = true;
        await using var stream = new SslStream(client.GetStream());
        await stream.AuthenticateAsServerAsync(certificate);
        await stream.ReadAtLeastAsync(new byte[4096], 1);
        await stream.WriteAsync(
            Encoding.UTF8.GetBytes($"HTTP/1.1 200 OK\r\nContent-Length: {body.Length}\r\n\r\n{body}"));
    }
}
