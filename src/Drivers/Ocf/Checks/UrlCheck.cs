using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Text;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using static Microkernel.Drivers.Ocf.CheckAgents;

namespace Microkernel.Drivers.Ocf;

/// <summary>Passes if a GET is answered with a status below 400. Results never name the URL.</summary>
internal sealed class UrlCheck : ICheck
{
    public Agent Description => new()
    {
        Name = "check:url",
        Summary = "Checks that a URL answers with a status below 400",
        Parameters =
        {
            Required(
                "url",
                "Such as http://127.0.0.1/health. No redirect is followed, and the host must trust the certificate."),
            Optional("host", "The address to connect to instead of the URL's host, such as 127.0.0.1."),
        },
    };

    public CheckRun Prepare(ParameterReader reader, AgentParameters given)
    {
        if (!Uri.TryCreate(reader.Required("url"), UriKind.Absolute, out var url)
            || url.Scheme is not ("http" or "https"))
        {
            throw reader.Wrong("url", "a URL that begins with http:// or https://");
        }

        var host = reader.Text("host");
        return host is not null && Uri.CheckHostName(host) == UriHostNameType.Unknown
            ? throw reader.Wrong("host", "an address or a host name")
            : deadline => GetAsync(url, host ?? url.IdnHost, deadline);
    }

    private static async Task<string?> GetAsync(Uri url, string host, CancellationToken deadline)
    {
        // Each run connects again, as a new client would.
        using var handler = new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false };
        var faults = SslPolicyErrors.None;
        handler.ConnectCallback = (_, _) => ConnectAsync(host, url.Port, deadline);
        handler.SslOptions.RemoteCertificateValidationCallback = (_, _, _, found) =>
        {
            faults = found;
            return found == SslPolicyErrors.None;
        };
        using var client = new HttpMessageInvoker(handler);
        using var request = new HttpRequestMessage(HttpMethod.Get, url);
        if (url.UserInfo.Length > 0)
        {
            var credentials = Encoding.UTF8.GetBytes(Uri.UnescapeDataString(url.UserInfo));
            request.Headers.Authorization = new("Basic", Convert.ToBase64String(credentials));
        }

        try
        {
            using var response = await client.SendAsync(request, deadline);
            var status = response.StatusCode;
            return status < HttpStatusCode.BadRequest ? null : $"the server answered with status {(int)status}";
        }
        catch (HttpRequestException e) when (e.HttpRequestError == HttpRequestError.SecureConnectionError)
        {
            return faults switch
            {
                SslPolicyErrors.None => $"the TLS handshake failed; port {url.Port} may serve plain HTTP",
                SslPolicyErrors.RemoteCertificateNameMismatch =>
                    "the certificate is for another name; put that name into url, and the address into host",
                _ => "the certificate is out of date, or this host does not trust its issuer",
            };
        }
        catch (HttpRequestException e)
        {
            return $"the request failed ({e.InnerException?.Message ?? "the answer is not HTTP"})";
        }
    }

    private static async ValueTask<Stream> ConnectAsync(string host, int port, CancellationToken deadline)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        try
        {
            await socket.ConnectAsync(host, port, deadline);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
