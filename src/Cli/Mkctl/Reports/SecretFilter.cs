using System.Text.RegularExpressions;
using Microkernel.Driver;
using Microkernel.Linux;

namespace Microkernel.Cli.Reports;

/// <summary>
/// Takes secrets out of texts that leave the site: values that are known to be secret wherever they stand, and whatever
/// looks like a key, a token or a password.
/// </summary>
internal sealed partial class SecretFilter
{
    /// <summary>Shorter values stand in too many places that have nothing to do with them.</summary>
    private const int LengthMin = 4;

    private const string Mask = SecretMask.Stars;

    private readonly HashSet<string> _values = [];

    /// <summary>Learns what stands in objects under names that agents use for secrets.</summary>
    public void Learn(IEnumerable<V1.Object> objects)
    {
        foreach (var parameters in objects.SelectMany(Parameters))
        {
            _values.UnionWith(parameters.Where(pair => pair.Value.Length >= LengthMin && SecretNames.IsSecret(pair.Key))
                .Select(pair => pair.Value));
        }
    }

    /// <summary>Masks what may have a secret in any form: a File's content, a webhook's path and headers.</summary>
    public static void Redact(IEnumerable<V1.Object?> objects)
    {
        foreach (var o in objects)
        {
            if (o?.File is { Secret: null } file)
            {
                file.Text = Mask;
            }
            else if (o?.Alert?.Webhook is { } webhook)
            {
                webhook.Url = UrlPath().Replace(webhook.Url, Mask);
                webhook.Headers.Keys.ToList().ForEach(name => webhook.Headers[name] = Mask);
            }
        }
    }

    /// <summary>Returns the text without them.</summary>
    public string Clean(string text)
    {
        text = new SecretMask(_values).Apply(text);
        text = LoggedTraces().Replace(text, "${ending} " + Mask);
        text = PrivateKeys().Replace(text, Mask);
        text = Tokens().Replace(text, Mask);
        text = UrlPasswords().Replace(text, Mask);
        return Named().Replace(text, match => match.Groups["name"].Value + match.Groups["between"].Value + Mask);
    }

    private static IEnumerable<IEnumerable<KeyValuePair<string, string>>> Parameters(V1.Object o) => o.SpecCase switch
    {
        V1.Object.SpecOneofCase.Resource => [o.Resource.Parameters],
        V1.Object.SpecOneofCase.FenceDevice => [o.FenceDevice.Parameters],
        V1.Object.SpecOneofCase.Alert when o.Alert.Script is { } script => [script.Parameters],
        V1.Object.SpecOneofCase.FencingLevel => o.FencingLevel.Devices.Select(step => step.Parameters),
        V1.Object.SpecOneofCase.Alert when o.Alert.Webhook is { } webhook => [webhook.Headers],
        _ => [],
    };

    [GeneratedRegex(
        "-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(-----END [A-Z ]*PRIVATE KEY-----|\\z)", RegexOptions.Singleline)]
    private static partial Regex PrivateKeys();

    [GeneratedRegex(@"mk1\.[A-Za-z0-9_-]{16,}")]
    private static partial Regex Tokens();

    [GeneratedRegex("(?<=^[^/]*//[^/?]*[/?]).+")]
    private static partial Regex UrlPath();

    // Up to 0.2.0, the ocf driver logged the trace of a tested agent.
    [GeneratedRegex(@"(?<ending>Notify of \S+ \(ocf:\S+ ended \w+ after \d+ ms [\w-]+: (exit code \d+|the agent)).*")]
    private static partial Regex LoggedTraces();

    // As `etcd://user:x@host`.
    [GeneratedRegex(@"(?<=://[^/\s:@]*:)\S+(?=@)")]
    private static partial Regex UrlPasswords();

    // As `passwd: x`, `"password": "x"`, `--password x`, `community=x`, `Authorization: Bearer x`.
    [GeneratedRegex(
        """(?<name>(passw(or)?d|passphrase|secret|shared-secret|community|token|api_?key|authorization|bearer)\b)(?<between>["']?\s*[:= ]\s*["']?)(?![{[]\s)(?<value>[^\s"',;}]+)""",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture)]
    private static partial Regex Named();
}
