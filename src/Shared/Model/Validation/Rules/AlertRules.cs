using System.Text.RegularExpressions;
using Microkernel.V1;

namespace Microkernel.Model.Validation.Rules;

/// <summary>Validates alerts.</summary>
internal static partial class AlertRules
{
    public static void Check(V1.Object o, ProblemCollector problems)
    {
        if (o.Alert is not { } alert)
        {
            return;
        }

        if (new object?[] { alert.Mail, alert.Webhook, alert.Snmp, alert.Script }
            .Count(way => way is not null) is var ways and not 1)
        {
            problems.Add(
                o, "spec", null, $"The alert has {ways} receivers", "exactly one of mail, webhook, snmp and script");
        }

        if (alert.Mail is { } mail)
        {
            Check(o, mail, problems);
        }

        if (alert.Webhook is { } webhook)
        {
            Check(o, webhook, problems);
            CheckBody(o, webhook, problems);
            CheckHeaders(o, webhook, problems);
        }

        if (alert.Snmp is { } snmp)
        {
            CheckServer(o, "spec.snmp.server", snmp.Server, problems);
        }

        if (alert.Script is { } script)
        {
            Check(o, script, problems);
        }
    }

    private static void Check(V1.Object o, MailAlert mail, ProblemCollector problems)
    {
        CheckServer(o, "spec.mail.server", mail.Server, problems);
        CheckAuthorities(o, "spec.mail.ca", mail.Ca, problems);
        var addresses = mail.To.Select((to, i) => (Path: $"spec.mail.to[{i}]", Text: to));
        foreach (var (path, text) in mail.From.Length > 0
            ? addresses.Prepend(("spec.mail.from", mail.From))
            : addresses)
        {
            if (!MailAddress().IsMatch(text))
            {
                problems.Add(o, path, text, "Not a mail address",
                    "one address without a name, such as ops@example.org");
            }
        }

        if ((mail.Username.Length > 0) != (mail.Password is not null))
        {
            problems.Add(o, mail.Password is null
                ? "spec.mail.password"
                : "spec.mail.username", null, "Missing", "both username and password, or neither");
        }

        if (mail.Helo.Length > 0 && Uri.CheckHostName(mail.Helo) == UriHostNameType.Unknown)
        {
            problems.Add(o, "spec.mail.helo", mail.Helo, "Not a host name", "a full name, such as ha.example.org");
        }

        if (mail is { Tls: MailTls.None, Password: not null })
        {
            problems.Add(o, "spec.mail.tls", "None", "The password would be sent unencrypted", "StartTls or Implicit");
        }
    }

    private static void Check(V1.Object o, WebhookAlert webhook, ProblemCollector problems)
    {
        CheckAuthorities(o, "spec.webhook.ca", webhook.Ca, problems);
        if ((webhook.Url.Length > 0) == (webhook.SecretUrl is not null))
        {
            problems.Add(o, "spec.webhook.url", null, webhook.SecretUrl is null
                ? "Missing"
                : "There are two addresses", "one of url and secretUrl");
        }
        else if (webhook.Url.Length > 0)
        {
            if (!Uri.TryCreate(webhook.Url, UriKind.Absolute, out var url) || url.Scheme is not ("http" or "https"))
            {
                problems.Add(
                    o, "spec.webhook.url", webhook.Url, "Not a URL", "one that begins with http:// or https://");
            }
            else if (url.UserInfo.Length > 0)
            {
                problems.Add(
                    o, "spec.webhook.url", null, "The URL has a login, which everybody could read",
                    "secretUrl in place of url");
            }
        }
    }

    private static void CheckBody(V1.Object o, WebhookAlert webhook, ProblemCollector problems)
    {
        if (webhook is { Template.Length: > 0, Format: not WebhookFormat.Unspecified })
        {
            problems.Add(o, "spec.webhook.template", null, "There are two bodies", "one of format and template");
        }

        if (webhook is { Format: WebhookFormat.PagerDuty, Token: null })
        {
            problems.Add(o, "spec.webhook.token", null, "Missing", "the Secret with PagerDuty's integration key");
        }

        foreach (var name in MessageTemplate.Unknown(webhook.Template))
        {
            problems.Add(
                o, "spec.webhook.template", name, "Not a field of a message",
                $"one of {string.Join(", ", MessageTemplate.Names)}");
        }
    }

    private static void CheckHeaders(V1.Object o, WebhookAlert webhook, ProblemCollector problems)
    {
        const string Path = "spec.webhook.headers";
        foreach (var name in webhook.Headers.Keys.Concat(webhook.SecretHeaders.Keys))
        {
            if (name.Length == 0 || !name.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_'))
            {
                problems.Add(o, Path, name, "Not the name of a header", "letters, digits and dashes");
            }
        }

        foreach (var (name, value) in webhook.Headers)
        {
            if (name.Equals("Authorization", StringComparison.OrdinalIgnoreCase))
            {
                problems.Add(o, Path, name, "Everybody could read this header", "it in secretHeaders");
            }
            else if (value.Any(c => c is < ' ' or > '~'))
            {
                problems.Add(o, Path, name, "Its value cannot be sent", "one line of ASCII");
            }
        }
    }

    private static void Check(V1.Object o, ScriptAlert script, ProblemCollector problems)
    {
        if (script.Path is not ("" or ['/', ..]))
        {
            problems.Add(
                o, "spec.script.path", script.Path, "Not an absolute path", "a path, such as /usr/local/bin/alert.sh");
        }

        foreach (var name in script.Parameters.Keys.Concat(script.SecretParameters.Keys)
            .Where(name => name.Contains('=', StringComparison.Ordinal)))
        {
            problems.Add(o, "spec.script.parameters", name, "Not the name of a variable", "a name without '='");
        }

        ParameterRules.CheckSecretsApart(
            o, script.Parameters.Keys, script.SecretParameters.Keys, "spec.script.secretParameters", problems);
        if (script.User.Length > 0 && !UserName().IsMatch(script.User))
        {
            problems.Add(o, "spec.script.user", script.User, "Not the name of a user", "a name, such as hacluster");
        }

        if (script.Timeout.ToTimeSpanOrNull() == TimeSpan.Zero)
        {
            problems.Add(o, "spec.script.timeout", "0s", "Out of range", "more than 0s");
        }

        if (o.Alert.CriticalOnly)
        {
            problems.Add(
                o, "spec.criticalOnly", "true", "Not for a script, which is run for events",
                "false; script.kinds selects events");
        }
    }

    private static void CheckServer(V1.Object o, string path, string server, ProblemCollector problems)
    {
        if (server.Length > 0 && HostAndPort.Parse(server) is null)
        {
            problems.Add(o, path, server, "Not a server", HostAndPort.Expected);
        }
    }

    private static void CheckAuthorities(V1.Object o, string path, string pem, ProblemCollector problems)
    {
        if (pem.Length > 0 && (!pem.Contains("-----BEGIN CERTIFICATE-----", StringComparison.Ordinal)
            || pem.Contains("PRIVATE KEY", StringComparison.Ordinal)))
        {
            problems.Add(
                o, path, null, "Contains more than certificates",
                "the text of a PEM file with certificates and no key");
        }
    }

    [GeneratedRegex("""\A[^\s@<>(),;:"\\\[\]]+@[^\s@<>(),;:"\\\[\]]+\z""")]
    private static partial Regex MailAddress();

    [GeneratedRegex(@"\A[A-Za-z_][A-Za-z0-9_.-]*\z")]
    private static partial Regex UserName();
}
