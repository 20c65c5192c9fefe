using Microkernel.V1;
using static Microkernel.V1.Object;

namespace Microkernel.Model.Validation.WarningRules;

/// <summary>Warns of a webhook's credentials that every viewer could read, and of a malformed body.</summary>
internal static class WebhookWarnings
{
    public static IEnumerable<FieldWarning> Find(ObjectSet set) =>
        from o in set.Of(SpecOneofCase.Alert)
        where o.Alert.Webhook is not null
        from warning in Of(o.Alert.Webhook)
        select o.Warning($"spec.webhook.{warning}");

    private static IEnumerable<string> Of(WebhookAlert webhook)
    {
        if (webhook is { Url.Length: > 0, Format: WebhookFormat.Slack or WebhookFormat.Teams or WebhookFormat.Discord })
        {
            yield return "url lets anyone who reads it post to the chat; use a Secret and secretUrl";
        }

        var isJson = webhook.Headers.All(one => !one.Key.Equals("Content-Type", StringComparison.OrdinalIgnoreCase)
            || one.Value.Contains("json", StringComparison.OrdinalIgnoreCase));
        if (isJson && webhook.Template.Length > 0 && !MessageTemplate.GivesJson(webhook.Template))
        {
            yield return "template does not give valid JSON; check its commas and the quotes around each placeholder, "
                + "or set another Content-Type in headers";
        }

        foreach (var name in webhook.Headers.Keys.Where(SecretWords.IsSecret))
        {
            yield return $"headers.{name} looks like a secret in plain sight; use a Secret and secretHeaders";
        }
    }
}
