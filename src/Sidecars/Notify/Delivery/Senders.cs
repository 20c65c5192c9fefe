using Microkernel.Driver;
using Microkernel.Notify.V1;
using Microkernel.V1;

namespace Microkernel.Notify.Delivery;

/// <summary>Makes one attempt to deliver a message, in the way that its Alert declares.</summary>
internal static class Senders
{
    private const int TextCharacters = 300;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    /// <summary>Whatever goes wrong is in the result, on one line and without secrets.</summary>
    public static async Task<DeliveryResult> SendAsync(
        Receiver receiver, Notification message, TimeProvider time, CancellationToken ct)
    {
        using var timeout = new CancellationTokenSource(Timeout, time);
        var began = time.GetTimestamp();
        DeliveryResult result;
        try
        {
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
            result = await (receiver.Spec switch
            {
                { Mail: { } mail } => MailSender.SendAsync(
                    mail, receiver.Secrets, message, timeout.CancelAfter, limit.Token),
                { Webhook: { } webhook } => WebhookSender.SendAsync(
                    webhook, receiver.Secrets, message, () => timeout.CancelAfter(Timeout), time, limit.Token),
                { Snmp: { } snmp } => SnmpSender.SendAsync(snmp, receiver.Secrets, message, time, limit.Token),
                _ => Task.FromResult(
                    DeliveryResult.Failed("this version of microkernel-notify does not know its kind of receiver")),
            });
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // Each library has exceptions of its own, and none of them may end the deliveries.
            result = DeliveryResult.Failed(timeout.IsCancellationRequested
                ? $"no answer within {time.GetElapsedTime(began).TotalSeconds:F0} s"
                : Reason(e));
        }
        return result with { Text = OneLine(result.Text, receiver) };
    }

    public static string OneLine(string text, Receiver receiver)
    {
        // A receiver may repeat only the key of a header's "SCHEME KEY".
        var keys = receiver.Secrets.Where(secret => secret.Key.StartsWith("header:", StringComparison.Ordinal))
            .Select(secret => secret.Value.Trim().Split(' ', '=')).SelectMany(words => words.Skip(1))
            .Select(word => word.Trim('"', ','));
        var mask = new SecretMask(receiver.Secrets.Values.Concat(keys));
        text = PrintableText.Of(mask.Apply(text).Trim().ReplaceLineEndings(" "));
        return text.Length > TextCharacters ? string.Concat(text.EnumerateRunes().Take(TextCharacters)) + "..." : text;
    }

    /// <summary>The innermost exception has the cause; the outer ones of TLS advise programmers.</summary>
    private static string Reason(Exception e) =>
        e is HttpRequestException { InnerException: System.Net.Sockets.SocketException } ? e.Message
            : e.GetBaseException().Message;
}
