using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Unicode;
using Google.Protobuf;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Notify.Delivery;

/// <summary>Writes a message as a service expects it, within its limits of length. Pure.</summary>
internal static class WebhookBodies
{
    private const string JsonType = "application/json";

    public static StringContent Of(WebhookAlert alert, Notification message, string? token) => alert.Format switch
    {
        WebhookFormat.PagerDuty => Json(PagerDuty(message, token)),
        WebhookFormat.Teams => Json(Teams(message)),
        // An agent's words must not mention a whole channel.
        WebhookFormat.Slack => Json(new()
        {
            ["text"] = Shorten(message.Text, 4000).Replace("&", "&amp;").Replace("<", "&lt;").Replace(">", "&gt;"),
            ["mrkdwn"] = false,
        }),
        WebhookFormat.Discord => Json(new()
        {
            ["content"] = $"```\n{Shorten(message.Text, 1990).Replace('`', '\'')}\n```",
            ["allowed_mentions"] = new JsonObject { ["parse"] = new JsonArray() },
        }),
        WebhookFormat.Ntfy => new(Shorten(message.Text, 4000))
        {
            Headers = { { "X-Priority", IsAlarm(message) ? "urgent" : "default" } },
        },
        _ when alert.Template.Length > 0 =>
            new(MessageTemplate.Fill(alert.Template, message, EscapeFor(alert)), Encoding.UTF8, JsonType),
        _ => new(JsonFormatter.Default.Format(message), Encoding.UTF8, JsonType),
    };

    private static bool IsAlarm(Notification message) =>
        message is { State: NotificationState.Open, Severity: Severity.Critical };

    private static JsonObject PagerDuty(Notification message, string? key) => new()
    {
        ["routing_key"] = key,
        ["event_action"] = message.State == NotificationState.Over ? "resolve" : "trigger",
        // A trigger with the key of an acknowledged alert notifies nobody.
        ["dedup_key"] = message.Escalations == 0 ? message.Incident : $"{message.Incident}+{message.Escalations}",
        ["payload"] = new JsonObject
        {
            ["summary"] = Cut(message.Summary, 1024),
            ["source"] = message.Cluster,
            ["severity"] = $"{message.Severity}".ToLowerInvariant(),
            ["class"] = message.Code,
            ["custom_details"] = new JsonObject { ["text"] = message.Text },
        },
    };

    /// <summary>Unlike a TextBlock, a TextRun is not read as Markdown.</summary>
    private static JsonObject Teams(Notification message) => new()
    {
        ["type"] = "message",
        ["attachments"] = new JsonArray(new JsonObject
        {
            ["contentType"] = "application/vnd.microsoft.card.adaptive",
            ["content"] = new JsonObject
            {
                ["type"] = "AdaptiveCard",
                ["version"] = "1.2",
                ["body"] = new JsonArray(
                [
                    .. Shorten(message.Text, 4000).Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line =>
                        new JsonObject
                        {
                            ["type"] = "RichTextBlock",
                            ["inlines"] = new JsonArray(new JsonObject { ["type"] = "TextRun", ["text"] = line }),
                        }),
                ]),
            },
        }),
    };

    private static Func<string, string> EscapeFor(WebhookAlert alert)
    {
        var type = alert.Headers.FirstOrDefault(
            header => header.Key.Equals("Content-Type", StringComparison.OrdinalIgnoreCase)).Value ?? JsonType;
        bool Is(string kind) => type.Contains(kind, StringComparison.OrdinalIgnoreCase);
        return Is("json") ? text => JsonEncodedText.Encode(text).Value
            : Is("urlencoded") ? Uri.EscapeDataString
            : Is("xml") || Is("html") ? text => WebUtility.HtmlEncode(text)
            : text => text;
    }

    private static StringContent Json(JsonObject body) => new(body.ToJsonString(), Encoding.UTF8, JsonType);

    /// <summary>The last section says what to do, so it may keep up to half of the room.</summary>
    private static string Shorten(string text, int bytesMax)
    {
        var at = text.LastIndexOf("\n\nNext\n", StringComparison.Ordinal);
        if (at < 0 || Encoding.UTF8.GetByteCount(text) <= bytesMax)
        {
            return Cut(text, bytesMax);
        }

        var next = Cut(text[at..], bytesMax / 2);
        return Cut(text[..at], bytesMax - Encoding.UTF8.GetByteCount(next)) + next;
    }

    private static string Cut(string text, int bytesMax)
    {
        Utf8.FromUtf16(text, new byte[bytesMax - 3], out var read, out _);
        return read == text.Length ? text : text[..read] + "...";
    }
}
