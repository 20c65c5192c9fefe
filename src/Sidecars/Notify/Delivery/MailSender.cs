using MailKit.Net.Smtp;
using MailKit.Security;
using Microkernel.Model;
using Microkernel.V1;
using MimeKit;

namespace Microkernel.Notify.Delivery;

/// <summary>Sends a message by SMTP.</summary>
internal static class MailSender
{
    public static async Task<DeliveryResult> SendAsync(
        MailAlert alert, IDictionary<string, string> secrets, Notification message, CancellationToken ct)
    {
        var server = HostAndPort.Parse(alert.Server)
            ?? throw new FormatException($"server: expected {HostAndPort.Expected}");
        var (security, port) = alert.Tls switch
        {
            MailTls.None => (SecureSocketOptions.None, 25),
            MailTls.Implicit => (SecureSocketOptions.SslOnConnect, 465),
            _ => (SecureSocketOptions.StartTls, 587),
        };
        using var client = new Client
        {
            ServerCertificateValidationCallback = ServerCertificate.Check(alert.Ca),
            // Hosts of a cluster seldom reach the lists, and a mail that waits for them is late.
            CheckCertificateRevocation = false,
        };
        await client.ConnectAsync(server.Host, server.Port ?? port, security, ct);
        if (secrets.TryGetValue("password", out var password))
        {
            try
            {
                await client.AuthenticateAsync(alert.Username, password, ct);
            }
            catch (AuthenticationException e)
            {
                return DeliveryResult.Failed($"{alert.Server} refuses the login of {alert.Username}: {e.Message}");
            }
        }
        using var mail = Compose(alert, message);
        var answer = await client.SendAsync(mail, ct);
        await client.DisconnectAsync(quit: true, ct);
        return DeliveryResult.Delivered($"{alert.Server} took it{string.Concat(client.Refused)}: {answer}");
    }

    private static MimeMessage Compose(MailAlert alert, Notification message)
    {
        var from = MailboxAddress.Parse(alert.From);
        var mail = new MimeMessage
        {
            Subject = message.Summary.ReplaceLineEndings(" "),
            Date = message.Time.ToDateTimeOffset().ToLocalTime(),
            MessageId = $"{message.Id}@{from.Domain}",
            Body = new TextPart("plain") { Text = message.Text },
        };
        mail.From.Add(from);
        mail.To.AddRange(alert.To.Select(MailboxAddress.Parse));
        // Mail programs show the messages of an incident as one thread.
        mail.References.Add($"{message.Incident}@{from.Domain}");
        // RFC 3834: no out-of-office replies.
        mail.Headers.Add("Auto-Submitted", "auto-generated");
        return mail;
    }

    /// <summary>One recipient who has left the company must not keep the mail from the others.</summary>
    private sealed class Client : SmtpClient
    {
        public List<string> Refused { get; } = [];

        protected override void OnRecipientNotAccepted(
            MimeMessage message, MailboxAddress mailbox, SmtpResponse response) =>
            Refused.Add($", NOT for {mailbox.Address} ({response.Response})");

        protected override void OnNoRecipientsAccepted(MimeMessage message) =>
            throw new InvalidOperationException($"the server takes mail for no recipient{string.Concat(Refused)}");
    }
}
