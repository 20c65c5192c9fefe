using System.Net;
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
        },
    };

    public CheckRun Prepare(ParameterReader reader, AgentParameters given)
    {
        if (!Uri.TryCreate(reader.Required("url"), UriKind.Absolute, out var url)
            || url.Scheme is not ("http" or "https"))
        {
            throw reader.Wrong("url", "a URL that begins with http:// or https://");
        }

        return deadline => GetAsync(url, deadline);
    }

    private static async Task<string?> GetAsync(Uri url, CancellationToken deadline)
    {
        // Each run connects again, as a new client would.
        using var handler = new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false };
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
        catch (HttpRequestException e)
        {
            return $"the request failed ({e.InnerException?.Message ?? "the answer is not HTTP"})";
        }
    }
}
