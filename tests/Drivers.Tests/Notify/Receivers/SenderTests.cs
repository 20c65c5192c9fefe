using System.Text.Json.Nodes;
using Google.Protobuf;
using Microkernel.Notify.Delivery;
using Microkernel.Notify.Incidents;
using Microkernel.Notify.V1;
using Microkernel.V1;

namespace Microkernel.Notify.Tests.Receivers;

public sealed class SenderTests(RealReceivers receivers) : IClassFixture<RealReceivers>
{
    private readonly Notification _message = NotificationText.Test(
        "office", "a", Guid.NewGuid().ToString("N"), DateTimeOffset.UtcNow);

    private List<Dictionary<string, string>> Mails => receivers.Folder.Received("mail").FindAll(IsOurs);

    private List<Dictionary<string, string>> Posts => receivers.Folder.Received("webhook").FindAll(IsOurs);

    [Theory]
    [InlineData(MailTls.Unspecified)]
    [InlineData(MailTls.Implicit)]
    [InlineData(MailTls.None)]
    public async Task Mail_EachKindOfTls_Arrives(MailTls tls)
    {
        var mail = Mail(tls switch
        {
            MailTls.Implicit => receivers.ImplicitTls,
            MailTls.None => receivers.Plain,
            _ => receivers.StartTls,
        });
        mail.Tls = tls;

        var result = await SendAsync(
            new AlertSpec { Mail = mail }, tls == MailTls.None ? [] : [("password", ReceiverFolder.Password)]);

        Assert.True(result.IsDelivered, result.Text);
        Assert.Equal((_message.Summary, "ops@example.org"), (Assert.Single(Mails)["subject"], Mails[0]["to"]));
    }

    [Fact]
    public async Task Mail_WhoseServerScansItForMinutes_IsNotGivenUp()
    {
        var (mail, time) = (Mail(receivers.Plain), new ManualTime());
        (mail.Tls, mail.To[0]) = (MailTls.None, "scanned@example.org");
        var sent = Senders.SendAsync(
            new Receiver { Spec = new() { Mail = mail } }, _message, time, TestContext.Current.CancellationToken);
        await Eventually.TrueAsync(() => Mails.Count == 1, "the mail");

        time.Advance(TimeSpan.FromMinutes(9));
        mail = Mail(receivers.Plain);
        mail.Tls = MailTls.None;
        await SendAsync(new AlertSpec { Mail = mail });

        Assert.True((await sent).IsDelivered);
    }

    [Theory]
    [InlineData("password", "refuses the login of ha")]
    [InlineData("authority", "certificate is not trusted")]
    [InlineData("name", "certificate is for another name")]
    [InlineData("no TLS", "does not support the STARTTLS")]
    [InlineData("recipient", "550|no such user")]
    [InlineData("port", "refused")]
    public async Task Mail_SomethingIsWrong_NothingIsSentAndTheReasonNamesIt(string wrong, string reason)
    {
        var mail = Mail(
            wrong switch { "no TLS" => receivers.Plain, "port" => TestPorts.Reserve(), _ => receivers.StartTls });
        if (wrong == "authority")
        {
            mail.Ca = "";
        }

        if (wrong == "name")
        {
            mail.Server = $"localhost:{receivers.StartTls}";
        }

        if (wrong == "recipient")
        {
            mail.To[0] = "nobody@example.org";
        }

        var result = await SendAsync(
            new AlertSpec { Mail = mail }, ("password", wrong == "password" ? "wrong-word" : ReceiverFolder.Password));

        Assert.False(result.IsDelivered);
        Assert.Matches(reason, result.Text);
        Assert.Empty(Mails);
    }

    [Fact]
    public async Task Mail_OneRecipientIsRefused_TheOthersGetIt()
    {
        var mail = Mail(receivers.StartTls);
        mail.To.Insert(0, "nobody@example.org");

        var result = await SendAsync(new AlertSpec { Mail = mail }, ("password", ReceiverFolder.Password));

        Assert.Equal("ops@example.org", Assert.Single(Mails)["to"]);
        Assert.Contains("NOT for nobody@example.org", result.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Mail_OneRecipientIsDeferred_IsStillOwedToThatOne(int others)
    {
        var mail = Mail(receivers.StartTls);
        mail.To.Clear();
        mail.To.Add(Enumerable.Repeat("ops@example.org", others).Append("later@example.org"));

        var result = await SendAsync(new AlertSpec { Mail = mail }, ("password", ReceiverFolder.Password));

        Assert.False(result.IsDelivered);
        Assert.Equal(["later@example.org"], result.Deferred);
        Assert.Equal(others, Mails.Count);
    }

    [Theory]
    [InlineData("", @"\.")]
    [InlineData("ha.example.org", "^ha.example.org$")]
    public async Task Mail_GreetsWithAFullNameOrAnAddress(string declared, string greeting)
    {
        var mail = new MailAlert(Mail(receivers.StartTls)) { Helo = declared };

        await SendAsync(new AlertSpec { Mail = mail }, ("password", ReceiverFolder.Password));

        Assert.Matches(greeting, Assert.Single(Mails)["helo"]);
    }

    [Theory]
    [InlineData(400, true)]
    [InlineData(429, false)]
    public async Task Webhook_GivesAReason_ItIsShownWithoutTheSecretPath(int status, bool isRefused)
    {
        var result = await SendAsync(
            new AlertSpec { Webhook = new() }, ("secretUrl", $"http://127.0.0.1:{receivers.Http}/hidden/{status}"));

        Assert.Contains("no channel", result.Text);
        Assert.DoesNotContain("hidden", result.Text);
        Assert.Equal((isRefused, TimeSpan.FromSeconds(90)), (result.IsRefused, result.RetryAfter));
    }

    [Theory]
    [InlineData("application/json", @"a\u0022\u0026{{id}}")]
    [InlineData("application/x-www-form-urlencoded", "a%22%26%7B%7Bid%7D%7D")]
    [InlineData("text/plain", "a\"&{{id}}")]
    public async Task Webhook_WithTemplateAndHeaders_GetsTheTextEscapedForItsType(string type, string escaped)
    {
        _message.Summary = "a\"&{{id}}";
        var webhook = new WebhookAlert
        {
            Url = $"http://127.0.0.1:{receivers.Http}/",
            Template = "{{about}} {{ summary }}",
            Headers = { ["content-type"] = type },
            SecretHeaders = { ["Authorization"] = new() },
        };

        await SendAsync(new AlertSpec { Webhook = webhook }, ("header:Authorization", "Key k3y\n"));

        Assert.Equal($"{_message.About.Name} {escaped}", Assert.Single(Posts)["text"]);
        Assert.Contains($"Content-Type: {type}\n", Posts[0]["headers"]);
        Assert.Equal("Key k3y", Posts[0]["authorization"]);
    }

    [Theory]
    [InlineData(WebhookFormat.PagerDuty, """^{"routing_key":"k3y","event_action":"resolve","dedup_key":"2""")]
    [InlineData(WebhookFormat.Teams, """^{"type":"message","attachments":.{"contentType":"[^"]*card.adaptive""")]
    [InlineData(WebhookFormat.Slack, """^{"text":".*lt;!channel""")]
    [InlineData(WebhookFormat.Discord, """^{"content":".*x{1000}\.{3}.*"allowed_mentions":{"parse":\[]}}$""")]
    [InlineData(WebhookFormat.Ntfy, @"(?s)^\[office\] TEST.{3000,4000}$")]
    public async Task Webhook_OfAService_GetsALongMessageInItsFormat(WebhookFormat format, string body)
    {
        _message.State = NotificationState.Over;
        _message.Text += "<!channel>" + new string('x', 9000);
        var webhook = new WebhookAlert { Url = $"http://127.0.0.1:{receivers.Http}/", Format = format };

        await SendAsync(new AlertSpec { Webhook = webhook }, ("token", "k3y"));

        Assert.Matches(body, Assert.Single(Posts)["text"]);
    }

    [Theory]
    [InlineData(NotificationState.Open, "i+2")]
    [InlineData(NotificationState.Over, "i i+1 i+2")]
    public async Task PagerDuty_AfterEscalations_OpensANewAlertAndResolvesAll(NotificationState state, string keys)
    {
        _message.MergeFrom(new Notification { Incident = "i", State = state, Escalations = 2 });
        var webhook = new WebhookAlert { Url = $"http://127.0.0.1:{receivers.Http}", Format = WebhookFormat.PagerDuty };

        await SendAsync(new AlertSpec { Webhook = webhook }, ("token", "k3y"));

        Assert.Equal(keys, string.Join(' ', Posts.Select(post => JsonNode.Parse(post["text"]!)!["dedup_key"])));
    }

    [Fact]
    public void Error_RepeatsOnlyTheKeyOfAHeader_IsMasked() => Assert.Equal(
        "bad key ********",
        Senders.OneLine("bad key k3y", new() { Secrets = { ["header:Authorization"] = "Scheme k3y" } }));

    [Fact]
    public async Task Mail_AnAgentsWordsLookLikeAHeader_StayText()
    {
        _message.Summary = "Größe\r\nBcc: other@example.org";

        await SendAsync(new AlertSpec { Mail = Mail(receivers.StartTls) }, ("password", ReceiverFolder.Password));

        Assert.Equal("Größe Bcc: other@example.org", Assert.Single(Mails)["subject"]);
        Assert.DoesNotContain("Bcc", Mails[0]["headers"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Webhook_OverTlsWithAToken_GetsTheNotificationAsJson()
    {
        var webhook =
            new WebhookAlert { Url = $"https://127.0.0.1:{receivers.Https}/hook", Ca = receivers.Folder.Certificate };

        var result = await SendAsync(new AlertSpec { Webhook = webhook }, ("token", "t0ken"));

        Assert.True(result.IsDelivered, result.Text);
        Assert.Equal(_message, JsonParser.Default.Parse<Notification>(Assert.Single(Posts)["text"]));
        Assert.Equal("Bearer t0ken", Posts[0]["authorization"]);
    }

    [Theory]
    [InlineData(307)]
    [InlineData(500)]
    public async Task Webhook_AnswersWithoutSuccess_HasFailedAndItsSecretUrlIsNotTold(int status)
    {
        var result = await SendAsync(
            new AlertSpec { Webhook = new WebhookAlert() },
            ("secretUrl", $"http://ha:word@127.0.0.1:{receivers.Http}/hidden/{status}"));

        Assert.False(result.IsDelivered);
        Assert.Matches($"^127.0.0.1 answered {status} [A-Za-z ]+$", result.Text);
        Assert.Equal("Basic aGE6d29yZA==", Assert.Single(Posts)["authorization"]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Trap_OrInform_IsReadBySnmptrapd(bool inform)
    {
        (_message.State, _message.Severity) = (NotificationState.Open, Severity.Critical);

        var result = await SendAsync(
            new AlertSpec { Snmp = new SnmpAlert { Server = $"127.0.0.1:{receivers.Snmp}", Inform = inform } },
            ("community", RealReceivers.Community));

        Assert.True(result.IsDelivered, result.Text);
        await Eventually.TrueAsync(
            () => receivers.Traps.Contains(
                $".32723.1.4 = STRING: \"{_message.Summary}\"\t.1.3.6.1.4.1.32723.1.5 = INTEGER: 2"
                + "\t.1.3.6.1.4.1.32723.1.6 = INTEGER: 1\t.1.3.6.1.4.1.32723.1.7 = INTEGER: 0",
                StringComparison.Ordinal),
            () => receivers.Traps);
    }

    [Fact]
    public async Task Discord_WithLongCauses_GetsTheNextStep_AndIsAskedToConfirm()
    {
        _message.Text += new string('x', 9000) + "\n\nNext\n  Start the host.\n";
        var webhook = new WebhookAlert
        {
            Url = $"http://127.0.0.1:{receivers.Http}/?thread_id=7",
            Format = WebhookFormat.Discord,
        };

        await SendAsync(new AlertSpec { Webhook = webhook });

        Assert.Contains(@"x...\n\nNext\n  Start the host.", Assert.Single(Posts)["text"]);
        Assert.Equal("/?thread_id=7&wait=true", Posts[0]["to"]);
    }

    [Fact]
    public async Task Inform_OfAnotherCommunity_HasFailed() => Assert.Contains(
        "another community",
        (await SendAsync(
            new AlertSpec { Snmp = new SnmpAlert { Server = $"127.0.0.1:{receivers.Snmp}", Inform = true } })).Text,
        StringComparison.Ordinal);

    private bool IsOurs(Dictionary<string, string> received) =>
        received["text"].Contains(_message.About.Name, StringComparison.Ordinal);

    private MailAlert Mail(int port) => new()
    {
        Server = $"127.0.0.1:{port}",
        From = "ha@example.org",
        To = { "ops@example.org" },
        Username = "ha",
        Ca = receivers.Folder.Certificate,
    };

    private Task<DeliveryResult> SendAsync(AlertSpec spec, params (string Name, string Value)[] secrets) =>
        Senders.SendAsync(
            new Receiver { Spec = spec, Secrets = { secrets.ToDictionary() } }, _message, TimeProvider.System,
            TestContext.Current.CancellationToken);
}
