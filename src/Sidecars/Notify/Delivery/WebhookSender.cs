using System.Net.Http.Headers;
using System.Text;
using Google.Protobuf;
using Microkernel.V1;

namespace Microkernel.Notify.Delivery;

/// <summary>Posts a message as JSON.</summary>
internal static class WebhookSender
{
    public static async Task<DeliveryResult> SendAsync(
        WebhookAlert alert, IDictionary<string, string> secrets, Notification message, CancellationToken ct)
    {
        var address = secrets.TryGetValue("secretUrl", out var secret) ? secret.Trim() : alert.Url;
        if (!Uri.TryCreate(address, UriKind.Absolute, out var url) || url.Scheme is not ("http" or "https"))
        {
            return DeliveryResult.Failed("its address is no URL that begins with http:// or https://");
        }

        // A redirection would take the message, or turn it into a GET, somewhere that nobody declared.
        using var handler = new SocketsHttpHandler { AllowAutoRedirect = false };
        handler.SslOptions.RemoteCertificateValidationCallback = ServerCertificate.Check(alert.Ca);
        using var client = new HttpClient(handler);
        using var request = new HttpRequestMessage(HttpMethod.Post, url)
        {
            Content = new StringContent(JsonFormatter.Default.Format(message), Encoding.UTF8, "application/json"),
        };
        request.Headers.UserAgent.ParseAdd("microkernel-notify");
        request.Headers.Authorization = secrets.TryGetValue("token", out var token)
            ? new AuthenticationHeaderValue("Bearer", token.Trim())
            : url.UserInfo.Length > 0
                ? new AuthenticationHeaderValue(
                    "Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(Uri.UnescapeDataString(url.UserInfo))))
            : null;
        using var response = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, ct);
        return new DeliveryResult(
            response.IsSuccessStatusCode, $"{url.Host} answered {(int)response.StatusCode} {response.ReasonPhrase}");
    }
}
