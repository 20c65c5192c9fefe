using System.Net;
using System.Net.Sockets;
using MailKit.Net.Smtp;
using MailKit.Security;
using Microkernel.Model;
using Microkernel.V1;
using MimeKit;

namespace Microkernel.Notify.Delivery;

/// <summary>Sends a message by SMTP.</summary>
internal static class MailSender
{
    /// <summary>RFC 5321, 4.5.3.2.6. A server that is given less may keep a mail that is then sent again.</summary>
    private static readonly TimeSpan ConfirmationTimeout = TimeSpan.FromMinutes(10);

    public static async Task<DeliveryResult> SendAsync(
        MailAlert alert, IDictionary<string, string> secrets, Notification message, Action<TimeSpan> extendTimeout,
        CancellationToken ct)
    {
        var server = HostAndPort.Parse(alert.Server)
            ?? throw new FormatException($"server: expected {HostAndPort.Expected}");
        var (security, port) = alert.Tls switch
        {
            MailTls.None => (SecureSocketOptions.None, 25),
            MailTls.Implicit => (SecureSocketOptions.SslOnConnect, 465),
            _ => (SecureSocketOptions.StartTls, 587),
        };
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(server.Host, server.Port ?? port, ct);
        using var client = new SmtpClient
        {
            LocalDomain = alert.Helo.Length > 0 ? alert.Helo : OwnName(socket),
            Timeout = (int)ConfirmationTimeout.TotalMilliseconds,
            ServerCertificateValidationCallback = ServerCertificate.Check(alert.Ca),
            // Hosts of a cluster seldom reach the lists, and a mail that waits for them is late.
            CheckCertificateRevocation = false,
        };
        await client.ConnectAsync(socket, server.Host, server.Port ?? port, security, ct);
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
        var request = new Request(mail, () => extendTimeout(ConfirmationTimeout));
        try
        {
            var answer = (await client.SendAsync(request, ct)).ResponseText;
            extendTimeout(TimeSpan.FromSeconds(5));
            await client.DisconnectAsync(quit: true, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var outcome = $"{alert.Server} took it{string.Concat(request.Refused)}: {answer}";
            return new(request.Deferred.Count == 0, outcome) { Deferred = request.Deferred };
        }
        catch (SmtpCommandException e) when (e.ErrorCode == SmtpErrorCode.RecipientNotAccepted)
        {
            return new(false, e.Message) { Deferred = request.Deferred, IsRefused = request.Deferred.Count == 0 };
        }
        catch (SmtpCommandException e) when (IsPermanent(e.StatusCode))
        {
            return new(false, $"{alert.Server} refuses it: {(int)e.StatusCode} {e.Message}") { IsRefused = true };
        }
    }

    private static bool IsPermanent(SmtpStatusCode code) => (int)code >= 500;

    /// <summary>RFC 5321, 2.3.5: a full name, or else an address.</summary>
    private static string OwnName(Socket socket)
    {
        var name = Dns.GetHostName();
        var address = ((IPEndPoint)socket.LocalEndPoint!).Address;
        return name.Contains('.') ? name : $"{(address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address)}";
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
    private sealed class Request(MimeMessage mail, Action accepted) : SmtpSendRequest(mail)
    {
        public List<string> Refused { get; } = [];

        public List<string> Deferred { get; } = [];

        public override void OnRecipientAccepted(MailboxAddress mailbox, SmtpResponse response) => accepted();

        public override void OnRecipientNotAccepted(MailboxAddress mailbox, SmtpResponse response)
        {
            Refused.Add($", NOT for {mailbox.Address} ({response.ResponseText})");
            if (!IsPermanent(response.StatusCode))
            {
                Deferred.Add(mailbox.Address);
            }
        }

        public override void OnNoRecipientsAccepted() => throw new SmtpCommandException(
            SmtpErrorCode.RecipientNotAccepted, SmtpStatusCode.MailboxUnavailable,
            $"the server takes mail for no recipient{string.Concat(Refused)}");
    }
}
