using System.Net.Http.Headers;
using System.Text;
using Microkernel.Linux;
using Microkernel.V1;

namespace Microkernel.Notify.Delivery;

/// <summary>Posts a message.</summary>
internal static class WebhookSender
{
    private const int ReasonBytesMax = 1024;

    /// <summary>Each escalation has opened an alert at PagerDuty, so the end of an incident resolves several.</summary>
    public static async Task<DeliveryResult> SendAsync(
        WebhookAlert alert, IDictionary<string, string> secrets, Notification message, Action restartTimeout,
        TimeProvider time, CancellationToken ct)
    {
        var resolves = alert.Format == WebhookFormat.PagerDuty && message.State == NotificationState.Over;
        for (uint earlier = 0; resolves && earlier < message.Escalations; earlier++)
        {
            var result = await PostAsync(alert, secrets, new(message) { Escalations = earlier }, time, ct);
            if (!result.IsDelivered)
            {
                return result;
            }

            restartTimeout();
        }

        return await PostAsync(alert, secrets, message, time, ct);
    }

    private static async Task<DeliveryResult> PostAsync(
        WebhookAlert alert, IDictionary<string, string> secrets, Notification message, TimeProvider time,
        CancellationToken ct)
    {
        var address = secrets.TryGetValue("secretUrl", out var secret) ? secret.Trim() : alert.Url;
        if (!Uri.TryCreate(address, UriKind.Absolute, out var url) || url.Scheme is not ("http" or "https"))
        {
            return DeliveryResult.Failed("its address is no URL that begins with http:// or https://");
        }

        // Otherwise Discord reports success before it has saved the message.
        if (alert.Format == WebhookFormat.Discord && !url.Query.Contains("wait=", StringComparison.Ordinal))
        {
            url = new UriBuilder(url) { Query = $"{url.Query}&wait=true".TrimStart('?', '&') }.Uri;
        }

        // A redirection would take the message, or turn it into a GET, somewhere that nobody declared.
        using var handler = new SocketsHttpHandler { AllowAutoRedirect = false };
        handler.SslOptions.RemoteCertificateValidationCallback = ServerCertificate.Check(alert.Ca);
        using var client = new HttpClient(handler);
        var token = secrets.TryGetValue("token", out var given) ? given.Trim() : null;
        using var request = new HttpRequestMessage(HttpMethod.Post, url)
        {
            Content = WebhookBodies.Of(alert, message, token),
        };
        request.Headers.UserAgent.ParseAdd("microkernel-notify");
        request.Headers.Authorization = token is not null && alert.Format != WebhookFormat.PagerDuty
            ? new AuthenticationHeaderValue("Bearer", token)
            : url.UserInfo.Length > 0
                ? new AuthenticationHeaderValue(
                    "Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(Uri.UnescapeDataString(url.UserInfo))))
            : null;
        foreach (var (name, value) in alert.Headers.Concat(
            alert.SecretHeaders.Keys.Select(name => KeyValuePair.Create(name, secrets[$"header:{name}"].Trim()))))
        {
            SetHeader(request, name, value);
        }

        using var response = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, ct);
        var status = (int)response.StatusCode;
        var answer = $"{url.Host} answered {status} {response.ReasonPhrase}";
        return response.IsSuccessStatusCode
            ? DeliveryResult.Delivered(answer)
            : new DeliveryResult(false, answer + await ReasonAsync(response, url, ct))
            {
                // Any other status, as for a wrong token or address, would be the same for each message.
                IsRefused = status is 400 or 409 or 413 or 415 or 422,
                RetryAfter = response.Headers.RetryAfter?.Delta
                    ?? response.Headers.RetryAfter?.Date - time.GetUtcNow() ?? TimeSpan.Zero,
            };
    }

    private static void SetHeader(HttpRequestMessage request, string name, string value)
    {
        // .NET keeps the headers of the body apart, and refuses a name in the wrong collection.
        HttpHeaders headers = request.Headers.TryAddWithoutValidation(name, "")
            ? request.Headers
            : request.Content!.Headers;
        headers.Remove(name);
        headers.TryAddWithoutValidation(name, value.ReplaceLineEndings(" "));
    }

    /// <summary>The beginning of an error's body. Error pages often repeat parts of the address.</summary>
    private static async Task<string> ReasonAsync(HttpResponseMessage response, Uri url, CancellationToken ct)
    {
        var bytes = new byte[ReasonBytesMax];
        await using var body = await response.Content.ReadAsStreamAsync(ct);
        var length = await body.ReadAtLeastAsync(bytes, bytes.Length, throwOnEndOfStream: false, ct);
        var parts = $"{url.UserInfo}{url.PathAndQuery}".Split('/', '?', '&', '=', ':')
            .Where(part => part.Length > 3).SelectMany(part => new[] { part, Uri.UnescapeDataString(part) });
        var reason = new SecretMask([.. parts]).Apply(Encoding.UTF8.GetString(bytes, 0, length)).Trim();
        return reason.Length > 0 ? $": {reason}" : "";
    }
}
